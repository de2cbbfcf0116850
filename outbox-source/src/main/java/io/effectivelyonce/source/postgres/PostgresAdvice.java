package io.effectivelyonce.source.postgres;

import static java.util.stream.Collectors.joining;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.Column;
import io.effectivelyonce.source.table.OutboxTable;
import io.effectivelyonce.source.table.TableAdvice;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Advice in PostgreSQL's SQL. */
final class PostgresAdvice implements TableAdvice {
    private static final String CACHING_SEQUENCE = "SELECT seqrelid::regclass::text FROM pg_sequence"
            + " WHERE seqrelid = pg_get_serial_sequence(?, ?)::regclass AND seqcache > 1";

    /** The definitions of the indexes that begin with a column. */
    private static final String INDEXES = """
            SELECT substring(pg_get_indexdef(indexrelid) FROM ' USING .*')
            FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
            WHERE indrelid = ?::text::regclass AND indisvalid AND attname = ?""";

    /** An identity needs no grant for the application's role, as a sequence would. Its own numbers would follow the places on the disk. */
    private static final String ADD_SERIAL = "BEGIN; ALTER TABLE %1$s ADD %2$s bigint NOT NULL DEFAULT 0;"
            + " UPDATE %1$s SET %2$s = -__n FROM (SELECT tableoid AS __table, ctid AS __row,"
            + " row_number() OVER (ORDER BY %3$s) AS __n FROM %1$s WHERE %4$s) numbered"
            + " WHERE tableoid = __table AND ctid = __row; ALTER TABLE %1$s ALTER %2$s DROP DEFAULT;"
            + " ALTER TABLE %1$s ALTER %2$s ADD GENERATED ALWAYS AS IDENTITY; COMMIT";

    private final OutboxTable<PostgresColumn> table;
    private final String name;
    private final SourceConfig config;

    PostgresAdvice(OutboxTable<PostgresColumn> table, SourceConfig config) {
        this.table = table;
        this.name = table.name().sql();
        this.config = config;
    }

    @Override
    public String addSerial(String column) {
        String backwards = PostgresReader.sortKeys(table).stream()
                .map(key -> key + " DESC")
                .collect(joining(", "));
        return ADD_SERIAL.formatted(name, column, backwards, table.rows().pending());
    }

    @Override
    public String addUuid(String column) {
        return "ALTER TABLE " + name + " ADD " + column + " uuid NOT NULL DEFAULT gen_random_uuid()";
    }

    @Override
    public List<String> onSpeedAndOrder(Connection connection) throws SQLException {
        List<String> advice = new ArrayList<>();
        Sql.text(connection, CACHING_SEQUENCE, name, table.order().name())
                .ifPresent(sequence -> advice.add("Each session takes its own range of "
                        + table.order().name()
                        + ", so events of one aggregate may be published out of order. Run: ALTER SEQUENCE " + sequence
                        + " CACHE 1"));
        String condition = table.rows().indexable(table.names());
        if (!hasIndexForPolls(connection, condition)) {
            String columns = table.order().sql()
                    + table.rows().due().map(due -> ", " + due.dueTime()).orElse("");
            advice.add("Each poll may read all of " + createIndex(connection, columns, condition));
        }
        Optional<PostgresColumn> mark = table.rows().mark().filter(column -> config.deletesLater());
        if (mark.isPresent()
                && Sql.texts(connection, INDEXES, name, mark.get().name()).isEmpty()) {
            String column = mark.get().sql();
            advice.add("Each cleanup reads all of " + createIndex(connection, column, column + " IS NOT NULL"));
        }
        return advice;
    }

    /**
     * Only the planner knows whether the condition of an index covers ours. While nearly all rows wait it may prefer an index without a
     * condition, so one that has the right columns counts too.
     */
    private boolean hasIndexForPolls(Connection connection, String condition) throws SQLException {
        String plan = plan(connection, condition);
        if (plan.contains("Seq Scan") || (plan.contains("Sort\n") && plan.contains("Scan"))) {
            return false;
        }
        List<String> needed = table.columns().stream()
                .filter(column ->
                        table.rows().tests(column) || table.rows().due().equals(Optional.of(column)))
                .map(Column::name)
                .filter(column -> plan.lines().anyMatch(line -> line.contains("Filter:") && line.contains(column)))
                .toList();
        return needed.isEmpty()
                || Sql.texts(connection, INDEXES, name, table.order().name()).stream()
                        .anyMatch(index -> needed.stream().allMatch(index::contains));
    }

    private String plan(Connection connection, String condition) throws SQLException {
        Savepoint before = connection.setSavepoint();
        Sql.run(
                connection,
                "SET LOCAL enable_seqscan = off; SET LOCAL enable_bitmapscan = off; SET LOCAL enable_sort = off");
        List<String> plan = Sql.texts(
                connection,
                "EXPLAIN (COSTS OFF) SELECT * FROM " + name + " WHERE " + condition
                        + table.rows().due().map(due -> " AND " + due.isDue()).orElse("") + " ORDER BY "
                        + table.order().sql() + " LIMIT 128");
        connection.rollback(before);
        return String.join("\n", plan);
    }

    private String createIndex(Connection connection, String columns, String condition) throws SQLException {
        boolean partitioned = config.connection().database().isPartitioned(connection, table.name());
        return table.name() + (partitioned ? ". Inserts wait while the index is built" : "") + ". Run: CREATE INDEX "
                + (partitioned ? "" : "CONCURRENTLY ") + "ON " + name + " (" + columns + ")"
                + (condition.equals("true") ? "" : " WHERE " + condition);
    }
}
