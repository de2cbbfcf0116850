package io.effectivelyonce.jdbc.config;

/** The order in which the statements of a transaction are executed. */
public enum BatchOrder {
    /**
     * The statements run event by event. Only adjacent executions of the same statement are sorted, if a sort key is
     * configured.
     */
    EVENT,
    /**
     * The first statement runs for all events, then the second, and so on. The executions of a statement are sorted if
     * it has a sort key.
     */
    STATEMENT;

    /**
     * This text ends a log message that recommends {@link #STATEMENT}. It states the condition under which that order
     * produces the same result.
     */
    static final String ADVICE =
            "if no statement uses rows that another statement writes for a different event, set batch.order=statement.";
}
