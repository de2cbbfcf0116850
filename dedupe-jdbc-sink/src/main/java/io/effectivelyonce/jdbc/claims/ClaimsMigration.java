package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.sink.event.EventIdType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The SQL that takes over the table of a consumer that a team has written itself, which is usually just a key of event ids. The ids are
 * copied into a claims table, and the old table is kept under another name.
 */
final class ClaimsMigration {
    private static final String POSTGRES_COLUMNS = """
            SELECT attname, format_type(atttypid, NULL), EXISTS (SELECT FROM pg_index
                WHERE indrelid = attrelid AND indisunique AND indnkeyatts = 1 AND indkey[0] = attnum AND indpred IS NULL)
                AND NOT (attidentity <> '' OR (atthasdef AND atttypid IN ('int4'::regtype, 'int8'::regtype)))
            FROM pg_attribute WHERE attrelid = to_regclass(?) AND attnum > 0 AND NOT attisdropped""";

    private static final String MYSQL_COLUMNS = """
            SELECT column_name, column_type, extra NOT LIKE '%auto_increment%' AND column_name IN (
                SELECT max(column_name) FROM information_schema.statistics s
                WHERE s.table_schema = c.table_schema AND s.table_name = c.table_name AND non_unique = 0 GROUP BY index_name HAVING count(*) = 1)
            FROM information_schema.columns c WHERE table_schema = coalesce(?, database()) AND table_name = ?""";

    /** @param identifies whether it is a unique key by itself, and no serial number */
    private record Column(String name, String type, boolean identifies) {}

    private final ClaimsConfig config;
    private final Database database;

    ClaimsMigration(ClaimsConfig config, Database database) {
        this.config = config;
        this.database = database;
    }

    /**
     * The remedy for a table of ids; empty for any other. One with several consumers isn't taken, because the ids of the others would make
     * the sink skip events.
     *
     * @param definition the statements that create the sink's tables
     */
    Optional<String> remedy(Connection connection, String definition) throws SQLException {
        List<Column> columns = columns(connection);
        List<Column> keys = columns.stream().filter(Column::identifies).toList();
        Optional<Column> id = keys.stream()
                .filter(column -> keys.size() == 1 || column.name().equalsIgnoreCase("event_id"))
                .findFirst();
        // the partitions of days would need the time of each event
        if (id.isEmpty()
                || config.daily()
                || columns.stream().anyMatch(column -> column.name().equals("consumer"))) {
            return Optional.empty();
        }
        return Optional.of("If its " + id.get().name()
                + " holds the events that this connector must not apply again, stop the program"
                + " that fills it, and check that " + DedupeOptions.ID_TYPE
                + " fits those ids. Otherwise name another table with "
                + DedupeOptions.TABLE + ". To keep them as claims, and the table as " + old() + ", run: "
                + switch (database.kind()) {
                    case POSTGRES -> inPostgres(id.get(), definition);
                    case MYSQL -> inMySql(id.get(), definition);
                });
    }

    private List<Column> columns(Connection connection) throws SQLException {
        Sql.RowReader<Column> column = row -> new Column(row.getString(1), row.getString(2), row.getBoolean(3));
        return switch (database.kind()) {
            case POSTGRES ->
                Sql.query(connection, POSTGRES_COLUMNS, column, config.table().sql());
            case MYSQL -> MySqlCatalog.about(connection, config.table(), MYSQL_COLUMNS, column);
        };
    }

    private TableName old() {
        return config.table().with("_old");
    }

    private String inPostgres(Column id, String definition) {
        String ids = quoted(id.name()) + "::text::" + config.type().columnType();
        return "BEGIN; ALTER TABLE " + config.table().sql() + " RENAME TO "
                + quoted(old().parts().get(old().parts().size() - 1)) + "; " + definition + "; "
                + copy(config.table(), "'" + config.consumer().replace("'", "''") + "'", ids) + "; COMMIT";
    }

    /** MySQL commits each statement, so the table gets its name only when it has all claims. */
    private String inMySql(Column id, String definition) {
        TableName filled = config.table().with("_new");
        String ids = config.type() == EventIdType.UUID && !id.type().endsWith("binary(16)")
                ? "unhex(replace(" + quoted(id.name()) + ", '-', ''))"
                : "convert(" + quoted(id.name()) + " USING " + (id.type().contains("binary") ? "binary" : "utf8mb4")
                        + ")";
        String consumer = "'" + config.consumer().replace("\\", "\\\\").replace("'", "''") + "'";
        return definition.replace(config.table().sql() + " (", filled.sql() + " (") + "; " + copy(filled, consumer, ids)
                + "; RENAME TABLE " + config.table().sql() + " TO " + old().sql() + ", " + filled.sql() + " TO "
                + config.table().sql();
    }

    /** With a retention the claims get today's date, so that they are kept for all of it. */
    private String copy(TableName to, String consumer, String ids) {
        boolean hasDay = config.retention().isPresent();
        TableName from = to.equals(config.table()) ? old() : config.table();
        return "INSERT INTO " + to.sql() + " (consumer, event_id" + (hasDay ? ", event_day" : "") + ") SELECT DISTINCT "
                + consumer + ", " + ids + (hasDay ? ", current_date" : "") + " FROM " + from.sql();
    }

    private String quoted(String name) {
        return database.identifiers().quoted(name);
    }
}
