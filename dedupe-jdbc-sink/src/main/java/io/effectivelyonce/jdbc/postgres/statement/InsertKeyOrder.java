package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.statement.KeySort;
import io.effectivelyonce.jdbc.statement.RowToInsert;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sorts rows that are inserted together by the table's key. Random keys are spread over the index, but adjacent keys
 * share pages, which saves the server a fifth of its work.
 *
 * <p>Rows are sorted only if nobody can see the order of insertion afterwards ({@link StatementFootprint#showsOrder}).
 *
 * @param place the position of the key among the inserted columns, counted from 0
 */
record InsertKeyOrder(int place) {
    /** Returns the order by the first column of a unique key, if that column's values sort like their text. */
    static Optional<InsertKeyOrder> of(StatementFootprint footprint) {
        List<String> columns = List.copyOf(footprint.inserted().keySet());
        return footprint.table().keys().stream()
                .flatMap(key -> key.stream().limit(1))
                .filter(columns::contains)
                .filter(name -> Set.of("uuid", "text", "varchar")
                        .contains(footprint.table().columns().get(name).type().builtInName()))
                .findFirst()
                .map(name -> new InsertKeyOrder(columns.indexOf(name)));
    }

    /**
     * Returns the rows in this order. Only their keys are encoded for the sort, because the server is idle until the
     * first rows arrive.
     */
    <R extends RowToInsert> List<R> sorted(List<R> rows) {
        return new KeySort(List.of(new KeySort.Column(place, KeyType.TEXT))).sorted(rows, RowToInsert::textValue);
    }
}
