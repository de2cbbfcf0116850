package io.effectivelyonce.benchmarks.latency;

/** The server that the sink of a pipeline writes to. */
enum Target {
    POSTGRESQL("row", "kafka"),
    ELASTICSEARCH("document", "document_kafka");

    private final String effect;
    private final String consumerField;

    Target(String effect, String consumerField) {
        this.effect = effect;
        this.consumerField = consumerField;
    }

    /** What an event becomes in this server, as the report calls it. */
    String effect() {
        return effect;
    }

    /** The report's field for the plain consumer that runs beside this server's sink. */
    String consumerField() {
        return consumerField;
    }
}
