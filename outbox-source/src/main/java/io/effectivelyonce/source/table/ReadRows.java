package io.effectivelyonce.source.table;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The state of rows at the time when they were read. A key alone doesn't identify a row: after a failover or a restore,
 * a serial key can belong to another event.
 *
 * @param columns the columns of the digests; none for a batch that an early release stored with only its keys
 */
public record ReadRows(List<String> columns, List<Id> ids) {
    public static final ReadRows NONE = new ReadRows(List.of(), List.of());

    /**
     * One row.
     *
     * @param key the text of each column of the primary key
     * @param digest a hash of its key and of the values that reach its record
     * @param transactionId the transaction that wrote it ({@code xmin} in PostgreSQL), which spares hashing it again;
     *     empty if unknown
     */
    public record Id(List<String> key, String digest, String transactionId) {}

    public boolean hasDigests() {
        return !columns.isEmpty();
    }

    public List<List<String>> keys() {
        return ids.stream().map(Id::key).toList();
    }

    /** The rows at the positions that pass the test. */
    public ReadRows only(IntPredicate position) {
        return new ReadRows(
                columns,
                IntStream.range(0, ids.size())
                        .filter(position)
                        .mapToObj(ids::get)
                        .toList());
    }

    public ReadRows withoutTransactionIds() {
        return new ReadRows(
                columns,
                ids.stream().map(id -> new Id(id.key(), id.digest(), "")).toList());
    }
}
