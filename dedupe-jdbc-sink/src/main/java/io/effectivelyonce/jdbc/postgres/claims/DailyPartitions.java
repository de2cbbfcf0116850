package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.postgres.AdvisoryLock;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Manages the partitions of a claims table, one for each UTC day. A new partition is created as a separate table and
 * then attached, because {@code PARTITION OF} would have to wait for running transactions that write claims.
 */
final class DailyPartitions {
    /**
     * Returns each partition's name, its first day and the day after its last. A bound that isn't a date yields null.
     * The parameter is the table.
     */
    private static final String PARTITIONS = """
            SELECT inhrelid::regclass::text, substring(bound FROM 'FROM [(]''([^'']+)''[)]'),
                   substring(bound FROM 'TO [(]''([^'']+)''[)]')
            FROM (SELECT inhrelid, pg_get_expr(relpartbound, inhrelid) AS bound
                  FROM pg_inherits JOIN pg_class ON pg_class.oid = inhrelid
                  WHERE inhparent = to_regclass(?)) AS partitions""";

    /**
     * One partition of the claims table.
     *
     * @param name the name for use in SQL
     * @param from the first day; {@link LocalDate#MIN} if the partition has no lower bound
     * @param until the day after the last; {@link LocalDate#MAX} if the partition has no upper bound
     */
    record Partition(String name, LocalDate from, LocalDate until) {
        boolean holds(LocalDate day) {
            return !day.isBefore(from) && day.isBefore(until);
        }
    }

    private final TableName table;
    private final AdvisoryLock lock;
    /** The partitions as they were last read. The catalog is read again only if a day is missing here. */
    private List<Partition> known = List.of();

    DailyPartitions(TableName table) {
        this.table = table;
        this.lock = new AdvisoryLock(table);
    }

    /**
     * Creates the missing partitions for these days. Must be called outside of transactions, because each partition is
     * committed separately, and tasks that need the same partition wait for each other.
     */
    void createMissing(Connection connection, Collection<LocalDate> days) throws SQLException {
        if (allKnown(days)) {
            return;
        }
        for (LocalDate day : days) {
            lock.run(connection, () -> {
                if (!allKnown(List.of(day))) {
                    known = partitions(connection);
                }
                if (!allKnown(List.of(day))) {
                    add(connection, day);
                    known = partitions(connection);
                }
            });
        }
    }

    private boolean allKnown(Collection<LocalDate> days) {
        return days.stream().allMatch(day -> known.stream().anyMatch(partition -> partition.holds(day)));
    }

    /**
     * Returns the first day of the oldest partition, or nothing if there is none. A partition without a lower bound
     * doesn't count.
     */
    Optional<LocalDate> oldest(Connection connection) throws SQLException {
        return partitions(connection).stream()
                .map(Partition::from)
                .filter(LocalDate.MIN::isBefore)
                .min(Comparator.naturalOrder());
    }

    private void add(Connection connection, LocalDate day) throws SQLException {
        String name =
                table.with("_" + day.format(DateTimeFormatter.BASIC_ISO_DATE)).sql();

        Sql.run(connection, "CREATE TABLE " + name + " (LIKE " + table.sql() + " INCLUDING ALL)");
        Sql.run(
                connection,
                "ALTER TABLE " + table.sql() + " ATTACH PARTITION " + name + " FOR VALUES FROM ('" + day + "') TO ('"
                        + day.plusDays(1) + "')");
    }

    List<Partition> partitions(Connection connection) throws SQLException {
        Sql.RowReader<Partition> partition = row -> new Partition(
                row.getString(1),
                row.getString(2) == null ? LocalDate.MIN : LocalDate.parse(row.getString(2)),
                row.getString(3) == null ? LocalDate.MAX : LocalDate.parse(row.getString(3)));
        return Sql.query(connection, PARTITIONS, partition, table.sql());
    }
}
