package io.effectivelyonce.source.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.OutboxTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says what would make the order certain and the polls fast, with the SQL. The source works without any of it. */
final class PostgresAdvice {
    private static final String SEQUENCE =
            "SELECT seqrelid::regclass::text, seqcache FROM pg_sequence WHERE seqrelid = pg_get_serial_sequence(?, ?)::regclass";

    /** Whether an index begins with a column, and has a condition that mentions a text. */
    private static final String INDEX = """
            SELECT true FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
            WHERE indrelid = ?::text::regclass AND indisvalid AND attname = ?
              AND strpos(coalesce(pg_get_expr(indpred, indrelid), ''), ?) > 0""";

    private PostgresAdvice() {}

    static List<String> of(Connection connection, OutboxTable<PostgresColumn> table, SourceConfig config)
            throws SQLException {
        List<String> advice = new ArrayList<>();
        onOrder(connection, table).ifPresent(advice::add);
        String name = table.name().sql();
        String create = table.name() + ". Run: CREATE INDEX CONCURRENTLY ON " + name;
        String condition = config.publishedColumn().orElse("");
        if (!Catalog.isTrue(connection, INDEX, name, table.order().name(), condition)) {
            String where = table.mark().isPresent() ? " WHERE " + PostgresReader.unpublished(table) : "";
            advice.add(
                    "Each poll may read all of " + create + " (" + table.order().sql() + ")" + where);
        }
        if (config.deletesLater() && !Catalog.isTrue(connection, INDEX, name, condition, "")) {
            String mark = table.mark().orElseThrow().sql();
            advice.add("Each cleanup reads all of " + create + " (" + mark + ") WHERE " + mark + " IS NOT NULL");
        }
        return advice;
    }

    private static Optional<String> onOrder(Connection connection, OutboxTable<PostgresColumn> table)
            throws SQLException {
        List<Map.Entry<String, Long>> caches = Sql.query(
                connection,
                SEQUENCE,
                row -> Map.entry(row.getString(1), row.getLong(2)),
                table.name().sql(),
                table.order().name());
        String risk = ", so events of one aggregate may be published out of order. Run: ";
        if (caches.isEmpty()) {
            return Optional.of(
                    "Column " + table.order().name() + " has no sequence" + risk + "ALTER TABLE "
                            + table.name().sql()
                            + " ADD seq bigint GENERATED ALWAYS AS IDENTITY, which locks and rewrites the table, and set order.column=seq");
        }
        return Optional.of(caches.get(0))
                .filter(cache -> cache.getValue() > 1)
                .map(cache -> "Each session takes its own range of "
                        + table.order().name() + risk + "ALTER SEQUENCE " + cache.getKey() + " CACHE 1");
    }
}
