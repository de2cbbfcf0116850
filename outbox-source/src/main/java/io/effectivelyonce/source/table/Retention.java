package io.effectivelyonce.source.table;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.config.SourceOptions;
import io.effectivelyonce.source.config.SqlFragment;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which outbox rows may be deleted after the retention period. A row that looks published may have been
 * abandoned by another relay that published the table before this source. Deletion therefore also requires proof, which
 * is the first of the following that the table supports:
 *
 * <ol>
 *   <li>The row has the constant status that the source assigns, such as {@code status = 'sent'}.
 *   <li>The table has no column in which a relay could have recorded a failure.
 *   <li>The row's published column was written after the <em>takeover</em>, when this source began to set that column.
 * </ol>
 *
 * <p>The last two count only if the database doesn't set the published column itself.
 *
 * <p>The <em>published column</em> is the timestamp or boolean that is set in published rows. A row is pending while
 * that column is unset and the row meets the <em>user's condition</em>. The <em>assignments</em> are the user's further
 * changes to a row that is marked as published. The <em>due</em> column has the time from which a row may be published.
 */
public final class Retention {
    /** The usual names of columns that describe an event, and so say nothing of its delivery. */
    private static final Pattern EVENT_COLUMN_NAMES = Pattern.compile(
            "(?i)(aggregate|event|message)?_?(id|key|type|version|payload)|headers|topic|(created|occurred)_?(at|on)");

    private final OutboxTable<?> table;
    private final PendingRows<?> rows;
    private final SourceConfig config;

    public Retention(OutboxTable<?> table, SourceConfig config) {
        this.table = table;
        this.rows = table.rows();
        this.config = config;
    }

    /** The condition for the rows that may be deleted, among those that were marked as published before this time. */
    public String expired(Connection connection, StateTables state, String time) throws SQLException {
        return obstacle().isPresent() ? "false" : table.published().before(time) + " AND " + proof(connection, state);
    }

    /** The condition for rows that look published, but that will never be deleted because they have no proof. */
    String unproven(Connection connection, StateTables state) throws SQLException {
        return table.published().condition() + " AND (" + proof(connection, state) + ") IS NOT TRUE";
    }

    /** Returns the SQL condition that a row has its proof. No row has one if the takeover is needed and unknown. */
    private String proof(Connection connection, StateTables state) throws SQLException {
        if (!needsTakeover()) {
            return constantStatusCondition().orElse("true");
        }
        Column published = rows.publishedColumn().orElseThrow();
        return state.takeoverTime(connection, published)
                .map(time -> published.sql() + " > " + time)
                .orElse("false");
    }

    /** Whether only the time in the published column can show that this source has written it. */
    public boolean needsTakeover() {
        return constantStatusCondition().isEmpty() && !otherColumns().isEmpty();
    }

    /**
     * The columns in which another relay may have recorded a failure. Those are all that have no known purpose, such as
     * the key, the order, or a part of the event that the routing transform may read.
     */
    List<String> otherColumns() {
        return table.columns().stream()
                .filter(column -> !column.inKey() && !column.isSerial() && !column.equals(table.order()))
                .filter(column -> !isPublishedColumn(column) && !rows.due().equals(Optional.of(column)))
                .map(Column::name)
                .filter(name -> !EVENT_COLUMN_NAMES.matcher(name).matches())
                .filter(name ->
                        config.router().filter(router -> router.mayRead(name)).isEmpty())
                .toList();
    }

    /**
     * The condition that a row has the <i>constant status</i>; empty if there is none. That is a constant which the
     * source assigns
     *
     * <ul>
     *   <li>to a column called status or state, which yields {@code "status" = 'sent'}, or else
     *   <li>to a column where it alone ends the row's waiting, which yields {@code ("phase" = 2 AND (phase = 0) IS NOT
     *       TRUE)}.
     * </ul>
     *
     * <p>Other constants, such as one that releases a lock, are also found in failed rows. So they don't count here,
     * although {@link PublishedRows} uses them to determine which rows look published.
     */
    private Optional<String> constantStatusCondition() {
        List<? extends Column> assigned = table.columns().stream()
                .filter(column -> !column.isTimestamp() && constantOf(column).isPresent())
                .toList();
        Optional<? extends Column> named = assigned.stream()
                .filter(column -> column.name().matches("(?i)status|state"))
                .findFirst();
        if (named.isPresent()) {
            return named.map(this::hasConstant);
        }
        String alternatives = rows.conjuncts().stream()
                .flatMap(part -> constantsThatEndWaiting(part, assigned))
                .collect(joining(" OR "));
        return Optional.of(alternatives).filter(sql -> !sql.isEmpty()).map(sql -> "(" + sql + ")");
    }

    /**
     * Takes one of the parts that AND joins in the user's condition. If that part tests only an assigned column,
     * returns the SQL for a row that has the column's constant and doesn't meet the part. For the part {@code phase =
     * 0} and the assignment {@code phase = 2}, that is {@code "phase" = 2 AND (phase = 0) IS NOT TRUE}.
     */
    private Stream<String> constantsThatEndWaiting(SqlFragment part, List<? extends Column> assigned) {
        return assigned.stream()
                .filter(column -> testsOnly(part, column))
                .map(column -> hasConstant(column) + " AND (" + part.text() + ") IS NOT TRUE");
    }

    private boolean testsOnly(SqlFragment part, Column column) {
        List<String> only = List.of(column.name());
        return part.dependsOnlyOn(only)
                && table.names().stream().filter(part::mentions).toList().equals(only);
    }

    private Optional<SqlFragment> constantOf(Column column) {
        return rows.assignments().flatMap(all -> all.valueOf(column.name())).filter(SqlFragment::isConstant);
    }

    private String hasConstant(Column column) {
        return column.sql() + " = " + constantOf(column).orElseThrow().text();
    }

    private boolean isPublishedColumn(Column column) {
        return rows.publishedColumn().equals(Optional.of(column));
    }

    /** Why no row at all is deleted although a retention period is set, and the fix. */
    public Optional<String> obstacle() {
        return table.cascade()
                .map(key ->
                        "foreign key " + key + " would also delete other rows of the outbox, including pending rows."
                                + " Remove its ON DELETE CASCADE")
                .or(() -> config.deletesLater() && constantStatusCondition().isEmpty()
                        ? whyPublishedColumnProvesNothing()
                        : Optional.empty())
                .map(reason -> SourceOptions.RETENTION + " deletes no row of " + table.name() + ", because " + reason);
    }

    private Optional<String> whyPublishedColumnProvesNothing() {
        String fix = ", or set a constant status in " + SourceOptions.ASSIGNMENTS + ", such as status = 'sent'";
        if (rows.publishedColumn().filter(Column::isSetByDatabase).isPresent()) {
            return Optional.of(
                    "a default or a trigger may set the published column of a row that was never sent. Remove that default or trigger"
                            + fix);
        }
        return table.columns().stream()
                .filter(column -> !isPublishedColumn(column) && rows.tests(column))
                .filter(column -> rows.assignments()
                        .filter(all -> all.mentions(column.name()))
                        .isPresent())
                .findFirst()
                .map(column -> "column " + column.name()
                        + " decides which rows are pending, and the value that it gets doesn't"
                        + " distinguish a published row from a failed row. Leave it out of the assignments" + fix);
    }
}
