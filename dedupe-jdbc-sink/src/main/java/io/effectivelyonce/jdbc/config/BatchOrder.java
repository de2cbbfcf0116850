package io.effectivelyonce.jdbc.config;

/** The order in which the statements of a transaction are executed. */
public enum BatchOrder {
    /** Event by event. Only adjacent executions of the same statement are sorted, if a sort key is configured. */
    EVENT,
    /** Statement by statement, each sorted by its key if it has one. */
    STATEMENT;

    /** The end of a sentence that advises the faster order, with the condition on which its result is the same. */
    public static final String ADVICE =
            "if no statement uses rows that another statement writes for a different event, set batch.order=statement.";
}
