package io.effectivelyonce.endtoend.environment;

import io.effectivelyonce.localstack.server.ManagedServer;

/** The servers that faults affect, except for the Connect workers. */
public enum Server {
    /** The Kafka broker. */
    BROKER("broker"),
    /** The database server of the shop. */
    SHOP_DATABASE("shop database"),
    /** The PostgreSQL server of the business tables. */
    BUSINESS_DATABASE("business database"),
    /** Elasticsearch. */
    SEARCH("search server");

    private final String title;

    Server(String title) {
        this.title = title;
    }

    /** The name in the schedule and the log. */
    public String title() {
        return title;
    }

    ManagedServer in(Pipeline pipeline) {
        return switch (this) {
            case BROKER -> pipeline.stack().kafka();
            case SHOP_DATABASE -> pipeline.shopDatabase().in(pipeline.stack());
            case BUSINESS_DATABASE -> pipeline.businessServer();
            case SEARCH -> pipeline.stack().elasticsearch();
        };
    }
}
