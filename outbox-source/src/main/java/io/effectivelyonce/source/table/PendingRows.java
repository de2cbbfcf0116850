package io.effectivelyonce.source.table;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.source.config.OptionException;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.config.SqlFragment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the SQL that selects the rows to publish, and that marks them as published. A row is <i>pending</i> if its
 * published column is unset and it meets the user's condition, and it is <i>waiting</i> if it is also due.
 *
 * @param publishedColumn the timestamp or boolean that is set in published rows
 * @param due the column with the time from which a row may be published
 */
public record PendingRows<C extends Column>(
        Optional<C> publishedColumn,
        Optional<SqlFragment> condition,
        Optional<SqlFragment> assignments,
        Optional<C> due) {
    private static final String FOR_A_STATUS = ". If the table has a status instead, set " + SourceOptions.PUBLISHED
            + " to an empty value, and set " + SourceOptions.CONDITION + " (such as status = 'pending') and "
            + SourceOptions.ASSIGNMENTS + " (such as status = 'sent')";

    /** Throws {@link OptionException} if the columns don't fit the configuration. */
    static <C extends Column> PendingRows<C> of(List<C> columns, SourceConfig config) {
        Optional<C> due = config.dueColumn().map(name -> OutboxTable.find(columns, SourceOptions.DUE, name));
        if (due.isPresent() && !due.get().isTimestamp()) {
            throw new OptionException(
                    SourceOptions.DUE,
                    "column " + due.get().name() + " is not a timestamp; compare it with the time in "
                            + SourceOptions.CONDITION + " instead");
        }
        PendingRows<C> rows =
                new PendingRows<>(publishedColumn(columns, config), config.condition(), config.assignments(), due);
        if (!config.deletesAtOnce()) {
            rows.checkAssignmentsAndRetention(columns, config);
        }
        return rows;
    }

    private static <C extends Column> Optional<C> publishedColumn(List<C> columns, SourceConfig config) {
        Optional<String> name = config.publishedColumn();
        Optional<C> publishedColumn = name.flatMap(wanted -> OutboxTable.named(columns, wanted));
        if (name.isPresent() && publishedColumn.isEmpty() && !config.mayLackPublishedColumn()) {
            throw new OptionException(
                    SourceOptions.PUBLISHED,
                    OutboxTable.noSuchColumn(columns, name.get())
                            + ". The source sets that column in published rows. If none is meant for this, add a timestamp column that"
                            + " allows null; all existing rows then count as unpublished" + FOR_A_STATUS);
        }
        if (publishedColumn.isPresent()
                && !publishedColumn.get().isBoolean()
                && !(publishedColumn.get().isTimestamp()
                        && publishedColumn.get().nullable())) {
            throw new OptionException(
                    SourceOptions.PUBLISHED,
                    "column " + name.get() + whyUnfitAsPublishedColumn(publishedColumn.get()) + FOR_A_STATUS);
        }
        return publishedColumn;
    }

    private static String whyUnfitAsPublishedColumn(Column column) {
        return column.isTimestamp()
                ? " is NOT NULL, but the source publishes the rows in which it is null. Specify another"
                        + " column, or drop the column's NOT NULL and its default, and insert new rows with null"
                : " must be a boolean or a timestamp that allows null";
    }

    private void checkAssignmentsAndRetention(List<C> columns, SourceConfig config) {
        if (publishedColumn.isEmpty() && columns.stream().noneMatch(column -> tests(column) && sets(column))) {
            throw new OptionException(
                    SourceOptions.ASSIGNMENTS,
                    "must set a column that " + SourceOptions.CONDITION
                            + " tests. Otherwise each row would be published again and again");
        }
        if (config.deletesLater() && publishedColumn.filter(Column::isTimestamp).isEmpty()) {
            throw new OptionException(
                    SourceOptions.RETENTION,
                    publishedColumn.map(flag -> "the boolean " + flag.name()).orElse("a status")
                            + " doesn't say when a row was published; specify a timestamp in " + SourceOptions.PUBLISHED
                            + ", or set -1 or 0");
        }
    }

    /** Whether the column is the published column, or in the user's condition. */
    public boolean tests(Column column) {
        return publishedColumn.filter(column::equals).isPresent()
                || condition.filter(text -> text.mentions(column.name())).isPresent();
    }

    boolean sets(Column column) {
        return assignments.filter(text -> text.assigns(column.name())).isPresent();
    }

    /** Whether the column says which rows wait, or is assigned when a row is marked as published. */
    boolean uses(Column column) {
        return tests(column) || sets(column) || due.filter(column::equals).isPresent();
    }

    public String pending() {
        return all(condition.stream());
    }

    public String waiting() {
        return pending() + due.map(column -> " AND " + column.isDue()).orElse("");
    }

    /** The part of {@link #pending} that a partial index can have. */
    public String indexable(List<String> columns) {
        return all(conjuncts().stream().filter(part -> part.dependsOnlyOn(columns)));
    }

    public List<SqlFragment> conjuncts() {
        return condition.map(SqlFragment::conjuncts).orElse(List.of());
    }

    private String all(Stream<SqlFragment> conditions) {
        String all = Stream.concat(
                        publishedColumn.map(Column::isUnpublished).stream(),
                        conditions.map(part -> "(" + part.text() + ")"))
                .collect(joining(" AND "));
        return all.isEmpty() ? "true" : all;
    }

    /** What follows SET in the statement that sets rows as published. */
    public String publishingAssignments() {
        return Stream.concat(
                        assignments.map(SqlFragment::text).stream(),
                        publishedColumn.filter(column -> !sets(column)).map(Column::publishingAssignment).stream())
                .collect(joining(", "));
    }
}
