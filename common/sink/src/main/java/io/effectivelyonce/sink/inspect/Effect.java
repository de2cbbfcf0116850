package io.effectivelyonce.sink.inspect;

import java.util.Map;

/**
 * A statement, row, document or request that a sink would write for a record. Parts that don't apply are empty strings.
 * Only the values and the body contain data of the record.
 *
 * @param values the parameters, columns or headers in their order; null stands for SQL's null
 * @param note what the operator should know about this write
 * @param batching how a task combines this write with others, which matters only for throughput
 */
public record Effect(String action, String sql, Map<String, String> values, String body, String note, String batching) {

    /** The action of a configured statement is this text, followed by the statement's name. */
    public static final String STATEMENT = "statement ";

    /** The action of a fallback statement is this text, followed by the statement's name. */
    public static final String FALLBACK = "fallback ";

    public Effect(String action, String sql, Map<String, String> values, String body, String note) {
        this(action, sql, values, body, note, "");
    }

    /** Returns the note, followed by the explanation of the batching. */
    public String remark() {
        return (note + " " + batching).strip();
    }

    public Effect withRemarks(String newNote, String newBatching) {
        return new Effect(action, sql, values, body, newNote, newBatching);
    }
}
