package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.statement.KeySort;
import io.effectivelyonce.jdbc.statement.RowToInsert;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Sorts rows that are inserted together by the table's key. Random keys are spread over the index, but adjacent keys share pages,
 * which is a fifth less work for the server.
 *
 * <p>Used only if the order of insertion leaves no trace ({@link StatementFootprint#showsOrder}).
 *
 * @param place the position of the key among the columns, from 0
 */
record InsertKeyOrder(int place) {
    /** The order by the first column of a unique key whose text has the same order as its values, if there is one. */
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

    /** The rows in this order. Only their keys are encoded for that, because the server is waiting. */
    <R extends RowToInsert> List<R> sorted(List<R> rows) {
        return KeySort.sorted(rows, row -> row.textValue(place));
    }
}
