package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.event.SortKey;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Describes one execution of a configured statement, with the arguments from one record.
 *
 * @param arguments the values to bind, in the order of the statement's parameters
 * @param sortKey the key by which executions of the same statement are sorted
 * @param preEncoded holds the row that the execution inserts, if the task's thread has encoded it in advance
 */
public record StatementRun(
        StatementConfig statement,
        List<SelectedValue> arguments,
        SortKey sortKey,
        AtomicReference<PreEncodedRow> preEncoded) {

    public StatementRun(StatementConfig statement, List<SelectedValue> arguments, SortKey sortKey) {
        this(statement, arguments, sortKey, new AtomicReference<>());
    }

    /**
     * Holds a row that was encoded in advance. The bytes are valid only for the same encoder, because the next connection may find other
     * column types.
     */
    public record PreEncodedRow(Object encoder, ByteBuffer bytes) {}
}
