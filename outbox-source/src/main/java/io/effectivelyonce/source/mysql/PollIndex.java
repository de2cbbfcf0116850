package io.effectivelyonce.source.mysql;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.source.table.Column;
import io.effectivelyonce.source.table.OutboxTable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The index with which a poll reads only the rows that it returns.
 *
 * @param fixed the columns that have the same value in all pending rows; they come first, in any order
 * @param following the order column, followed by the column with the row's due time
 */
record PollIndex(List<MySqlColumn> fixed, List<MySqlColumn> following) {
    static PollIndex of(OutboxTable<MySqlColumn> table) {
        List<MySqlColumn> following = Stream.concat(Stream.of(table.order()), table.rows().due().stream())
                .distinct()
                .toList();
        Stream<MySqlColumn> compared = table.columns().stream()
                .filter(column -> table.rows().conjuncts().stream().anyMatch(part -> part.fixes(column.name())));
        return new PollIndex(
                Stream.concat(table.rows().publishedColumn().stream(), compared)
                        .distinct()
                        .filter(column -> !following.contains(column))
                        .toList(),
                following);
    }

    /** The name of such an index of the table. */
    Optional<String> in(Indexes indexes) {
        return indexes.beginningWith(names(fixed), names(following));
    }

    private static List<String> names(List<MySqlColumn> columns) {
        return columns.stream().map(Column::name).toList();
    }

    String sql() {
        return Stream.concat(fixed.stream(), following.stream())
                .map(MySqlColumn::indexed)
                .collect(joining(", ", "(", ")"));
    }
}
