package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.event.SortKey;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One execution of a statement.
 *
 * @param arguments the values to bind, in the order of the statement's parameters
 * @param sortKey the key by which executions of the same statement are sorted
 * @param preEncoded the row that it inserts, once that has been encoded in advance
 */
public record StatementRun(
        StatementConfig statement,
        List<SelectedValue> arguments,
        SortKey sortKey,
        AtomicReference<PreEncodedRow> preEncoded) {

    public StatementRun(StatementConfig statement, List<SelectedValue> arguments, SortKey sortKey) {
        this(statement, arguments, sortKey, new AtomicReference<>());
    }

    /** A row in binary format. It is valid only for its encoder, because the next connection may find other types. */
    public record PreEncodedRow(Object encoder, ByteBuffer bytes) {}
}
