package io.effectivelyonce.endtoend.setup;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.database.DatabaseServer;
import java.sql.Connection;
import java.sql.SQLException;

/** The servers that the shop can run on, and the differences of their SQL. */
public enum ShopDatabase {
    POSTGRESQL,
    MYSQL;

    /** The sample for MySQL has only the outbox. */
    private static final String MYSQL_TABLES = """
            create table products (sku varchar(255) primary key, name text, price_cents bigint, version bigint);
            create table orders (
              id varchar(255) primary key, customer longtext, status text, total_cents bigint, version bigint);
            create table order_lines (
              order_id varchar(255), sku varchar(255), quantity int, price_cents bigint, primary key (order_id, sku));
            """;

    /** The kind of the server behind a connection. */
    public static ShopDatabase of(Connection connection) throws SQLException {
        return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL") ? POSTGRESQL : MYSQL;
    }

    /** The shop's server in a stack. */
    public DatabaseServer in(LocalStack stack) {
        return this == MYSQL ? stack.mysql() : stack.postgres();
    }

    /** The path of a sample below connect-configs, given its path for PostgreSQL. */
    public String sample(String path) {
        return this == MYSQL ? "mysql/" + path : path;
    }

    /** The SQL that creates the shop's tables. */
    public String tables(Checkout checkout) {
        return this == MYSQL ? MYSQL_TABLES + checkout.text("mysql/shop.sql") : checkout.sql("shop");
    }

    /** The expression for an outbox row's id, in the form that its record has. */
    public String eventId() {
        return this == MYSQL ? "bin_to_uuid(id)" : "id::text";
    }

    /** The words between the values of an upsert and its assignments, which call the new row {@code excluded}. */
    public String onConflict(String key) {
        return this == MYSQL ? "as excluded on duplicate key update" : "on conflict (" + key + ") do update set";
    }

    /** The SQL that lets a delete event share its version with the last change. */
    public String allowTyingDeletes() {
        return "alter table outbox add constraint one_event unique (aggregatetype, aggregateid, version, type), drop "
                + (this == MYSQL ? "index aggregatetype" : "constraint outbox_aggregatetype_aggregateid_version_key");
    }

    /** The placeholder for an outbox row's payload. */
    public String payloadParameter() {
        return this == MYSQL ? "?" : "?::jsonb";
    }
}
