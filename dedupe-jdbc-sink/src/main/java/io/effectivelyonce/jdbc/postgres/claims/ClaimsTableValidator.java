package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.RetentionOptions;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.postgres.PostgresTableDescription.Column;
import io.effectivelyonce.sink.event.EventIdOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that an existing claims table keeps every claim, and never treats two events as one. */
final class ClaimsTableValidator {

    /** This query returns the table's partitioning strategy and columns, as in {@code r event_day}. */
    private static final String PARTITIONED_BY = """
            SELECT partstrat::text || ' ' || coalesce((SELECT string_agg(attname, ', ') FROM pg_attribute
                       WHERE attrelid = partrelid AND attnum = ANY (partattrs::int2[])), '')
            FROM pg_partitioned_table WHERE partrelid = to_regclass(?)""";

    private static final String INEXACT_COLUMNS = """
                    SELECT DISTINCT attname FROM tree JOIN pg_attribute ON attrelid = id
                        LEFT JOIN pg_index ON indrelid = id AND indisunique AND attnum = ANY (indkey)
                        LEFT JOIN pg_collation ON pg_collation.oid = attcollation
                                                  OR pg_collation.oid = ANY (indcollation)
                    WHERE attname IN ('event_id', 'consumer') AND NOT collisdeterministic""";

    private static final String CONSTRAINTS =
            "SELECT DISTINCT conname FROM pg_constraint JOIN tree ON conrelid = id WHERE contype IN ('c', 'f', 'x')";

    private final ClaimsConfig config;
    private final Database database;

    ClaimsTableValidator(ClaimsConfig config, Database database) {
        this.config = config;
        this.database = database;
    }

    /**
     * Returns the table's first problem, or nothing if it has none. The text is worded to follow the table's name in a
     * message.
     */
    Optional<String> problem(Connection connection) throws SQLException {
        TableName table = config.table();
        List<Column> columns = new PostgresTableDescription(connection, table.sql()).columns();
        return Check.first(
                () -> columnProblem(columns),
                () -> partitionProblem(Sql.texts(connection, PARTITIONED_BY, table.sql())),
                () -> keyProblem(database.uniqueKeys(connection, table)),
                () -> Catalog.inTree(connection, table, INEXACT_COLUMNS)
                        .map(
                                names -> "compares " + names
                                        + " with a nondeterministic collation: different ids could be equal, and an event treated as a"
                                        + " duplicate of another; give the column and its key a deterministic collation such as \"C\""),
                () -> Catalog.inTree(connection, table, CONSTRAINTS)
                        .map(names -> "has constraints other than its key (" + names
                                + "), which may refuse claims; drop them"),
                () -> unfilledColumns(columns)
                        .map(names ->
                                "requires a value for " + names + ", which the sink doesn't fill; give it a default"));
    }

    /** Returns the names of the columns that need a value which the sink doesn't supply. */
    private Optional<String> unfilledColumns(List<Column> columns) {
        List<String> filled = config.retention().isPresent()
                ? List.of("event_id", "consumer", "event_day")
                : List.of("event_id", "consumer");
        return columns.stream()
                .filter(column -> column.notNull() && column.defaultValue().isEmpty())
                .map(Column::name)
                .filter(name -> !filled.contains(name))
                .reduce((first, next) -> first + ", " + next);
    }

    private Optional<String> columnProblem(List<Column> columns) {
        Map<String, String> types = columns.stream()
                .collect(Collectors.toMap(Column::name, column -> column.type().plain()));
        String idType = types.get("event_id");
        String consumerType = types.get("consumer");
        if (idType == null || consumerType == null) {
            return Optional.of("has no columns consumer and event_id");
        }
        if (!idType.equals(config.type().columnType())) {
            return Optional.of("has event_id of type " + idType + ", but " + EventIdOptions.TYPE + " is "
                    + config.type().columnType() + "; name another table with " + DedupeOptions.TABLE);
        }
        if (!consumerType.equals("text")) {
            return Optional.of("has consumer of type " + consumerType
                    + ", which may refuse or change names; make it text with ALTER TABLE ... ALTER consumer TYPE text");
        }
        return dayProblem(types);
    }

    private Optional<String> dayProblem(Map<String, String> types) {
        if (config.retention().isEmpty()) {
            return Optional.empty();
        }
        if (!"date".equals(types.get("event_day"))) {
            return Optional.of(
                    "has no column event_day of type date, which determines how long claims are kept; add it with"
                            + " ALTER TABLE ... ADD event_day date NOT NULL DEFAULT (now() AT TIME ZONE 'UTC')::date, which gives"
                            + " existing claims today's date");
        }
        return "timestamp with time zone".equals(types.get("processed_at"))
                ? Optional.empty()
                : Optional.of("has no column processed_at of type timestamptz, which protects recent claims from"
                        + " deletion");
    }

    private Optional<String> partitionProblem(List<String> by) {
        if (by.stream().anyMatch(columns -> columns.contains("processed_at"))) {
            return Optional.of("is partitioned by processed_at: a redelivered event would be claimed again in another"
                    + " partition, and applied twice; partition by the time of the event with "
                    + RetentionOptions.LAYOUT + "=daily");
        }
        if (config.daily() && !by.equals(List.of("r event_day"))) {
            return Optional.of("is not partitioned by RANGE (event_day), but " + RetentionOptions.LAYOUT + " is daily");
        }
        return !config.daily() && by.equals(List.of("r event_day"))
                ? Optional.of("is partitioned by event_day; set " + RetentionOptions.LAYOUT + "=daily")
                : Optional.empty();
    }

    private Optional<String> keyProblem(List<Set<String>> keys) {
        if (keys.contains(
                config.daily() ? Set.of("event_id", "event_day", "consumer") : Set.of("event_id", "consumer"))) {
            return keys.size() == 1
                    ? Optional.empty()
                    : Optional.of("has additional unique keys, which may refuse claims: " + keys);
        }
        if (keys.stream().anyMatch(key -> key.contains("processed_at"))) {
            return Optional.of("has processed_at in its key: a redelivered event would get another key, and be applied"
                    + " twice");
        }
        return Optional.of(
                "has no unique key over exactly (event_id, consumer" + (config.daily() ? ", event_day)" : ")"));
    }
}
