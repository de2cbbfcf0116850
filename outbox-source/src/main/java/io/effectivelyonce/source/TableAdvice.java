package io.effectivelyonce.source;

import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what would make the order certain and the polls fast, with the SQL. The source works without any of it. */
final class TableAdvice {
    private static final Logger LOG = LoggerFactory.getLogger(TableAdvice.class);
    private static final String SEQUENCE =
            "SELECT seqrelid::regclass::text, seqcache FROM pg_sequence WHERE seqrelid = pg_get_serial_sequence(?, ?)::regclass";

    /** Whether an index begins with a column, and has a condition that mentions a text. */
    private static final String INDEX = """
            SELECT true FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[0]
            WHERE indrelid = ?::text::regclass AND indisvalid AND attname = ?
              AND strpos(coalesce(pg_get_expr(indpred, indrelid), ''), ?) > 0""";

    private TableAdvice() {}

    static void log(Connection connection, OutboxTable table, SourceConfig config) throws SQLException {
        logOrder(connection, table);
        String name = table.name().sql();
        if (!Catalog.isTrue(
                connection,
                INDEX,
                name,
                table.order().name(),
                config.publishedColumn().orElse(""))) {
            LOG.warn(
                    "Each poll may read all of {}. Run: CREATE INDEX CONCURRENTLY ON {} ({}){}",
                    table.name(),
                    name,
                    table.order().sql(),
                    table.mark().isPresent() ? " WHERE " + table.unpublished() : "");
        }
        if (config.deletesLater()) {
            Column mark = table.mark().orElseThrow();
            if (!Catalog.isTrue(connection, INDEX, name, mark.name(), "")) {
                LOG.warn(
                        "Each cleanup reads all of {}. Run: CREATE INDEX CONCURRENTLY ON {} ({}) WHERE {} IS NOT NULL",
                        table.name(),
                        name,
                        mark.sql(),
                        mark.sql());
            }
        }
    }

    private static void logOrder(Connection connection, OutboxTable table) throws SQLException {
        List<Map.Entry<String, Long>> caches = Sql.query(
                connection,
                SEQUENCE,
                row -> Map.entry(row.getString(1), row.getLong(2)),
                table.name().sql(),
                table.order().name());
        if (caches.isEmpty()) {
            LOG.warn(
                    "Column {} has no sequence, so events of one aggregate may be published out of order. Run: ALTER"
                            + " TABLE {} ADD seq bigint GENERATED ALWAYS AS IDENTITY, which locks and rewrites the table,"
                            + " and set order.column=seq",
                    table.order().name(),
                    table.name().sql());
        } else if (caches.get(0).getValue() > 1) {
            LOG.warn(
                    "Each session takes its own range of {}, so events of one aggregate may be published out of order."
                            + " Run: ALTER SEQUENCE {} CACHE 1",
                    table.order().name(),
                    caches.get(0).getKey());
        }
    }
}
