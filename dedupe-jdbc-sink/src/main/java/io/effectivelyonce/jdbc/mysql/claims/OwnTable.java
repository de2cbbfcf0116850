package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.mysql.value.MySqlColumns;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.MySqlDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One of the sink's own tables. An existing one must have exactly these types and this key: a collation would treat different ids as one, and
 * ON DUPLICATE KEY UPDATE matches any unique key. Times are in UTC.
 */
record OwnTable(TableName name, List<Column> columns, List<String> key) {
    static final int LONGEST_CONSUMER = 255;
    static final Column CONSUMER = new Column("consumer", "varbinary(" + LONGEST_CONSUMER + ")");
    static final String TIME = "datetime(6)";

    /** The time for a parameter with microseconds since 1970. Drivers would apply the worker's time zone to their own types. */
    static final String TIME_PARAMETER = "TIMESTAMP '1970-01-01 00:00:00' + INTERVAL ? MICROSECOND";

    static final Database DATABASE = new MySqlDatabase();

    /** MariaDB shows integers with a width. */
    private static final String COLUMNS =
            "SELECT concat(lower(column_name), ' ', if(data_type LIKE '%int', data_type, column_type),"
                    + " if(lower(column_default) LIKE 'current_timestamp%', ' DEFAULT CURRENT_TIMESTAMP(6)', '')) FROM information_schema.columns"
                    + MySqlColumns.OF_TABLE;

    private static final String KEYS =
            "SELECT concat_ws(' ', index_name, lower(column_name), sub_part) FROM information_schema.statistics"
                    + MySqlColumns.OF_TABLE + " AND non_unique = 0";

    private static final String TRIGGERS =
            "SELECT trigger_name FROM information_schema.triggers WHERE event_object_schema = coalesce(?, database())"
                    + " AND event_object_table = ? AND action_timing = 'BEFORE'";

    record Column(String name, String type) {
        String declaration() {
            return type.equals(TIME) ? TIME + " DEFAULT CURRENT_TIMESTAMP(6)" : type;
        }
    }

    /** The SQL for the microseconds since 1970 of a column with a time. */
    static String micros(String column) {
        return "timestampdiff(MICROSECOND, '1970-01-01', " + column + ")";
    }

    String sql() {
        return name.sql();
    }

    String definition() {
        return "CREATE TABLE IF NOT EXISTS " + sql()
                + columns.stream()
                        .map(column -> "`" + column.name() + "` " + column.declaration() + " NOT NULL")
                        .collect(Collectors.joining(", ", " (", ""))
                + ", PRIMARY KEY (`" + String.join("`, `", key) + "`)) ENGINE=InnoDB";
    }

    /** The problem with the existing table, as a predicate that follows its name. */
    Optional<String> problem(Connection connection) throws SQLException {
        if (MySqlCatalog.engineProblem(connection, name).isPresent()) {
            return Optional.of("is not an InnoDB table, so a rollback would leave its rows");
        }
        List<String> missing = new ArrayList<>();
        columns.forEach(column -> missing.add(column.name() + " " + column.declaration()));
        missing.removeAll(MySqlCatalog.about(connection, name, COLUMNS));
        if (!missing.isEmpty()) {
            return Optional.of("has no column " + String.join(", ", missing));
        }
        if (!Set.copyOf(MySqlCatalog.about(connection, name, KEYS))
                .equals(key.stream().map(column -> "PRIMARY " + column).collect(Collectors.toSet()))) {
            return Optional.of("must have the whole columns " + key + " as its primary key, and no other unique key");
        }
        return MySqlCatalog.about(connection, name, TRIGGERS).stream()
                .findFirst()
                .map(trigger -> "has the trigger " + trigger + ", which may change its rows");
    }

    /** The first of these privileges that the user lacks, with the remedy. The catalog doesn't show those of roles, so the server is asked. */
    Optional<String> privilegeProblem(Connection connection, String... privileges) throws SQLException {
        for (String privilege : privileges) {
            if (!MySqlCatalog.permits(connection, needing(privilege))) {
                return Optional.of("the user lacks " + privilege + " on table " + name + "; run GRANT "
                        + String.join(", ", privileges) + " ON " + sql() + " TO that user");
            }
        }
        return Optional.empty();
    }

    private String needing(String privilege) {
        return switch (privilege) {
            case "INSERT" -> "INSERT INTO " + sql() + " (consumer) SELECT ''";
            case "UPDATE" -> "UPDATE " + sql() + " SET consumer = ''";
            case "DELETE" -> "DELETE FROM " + sql();
            default -> "SELECT * FROM " + sql();
        };
    }
}
