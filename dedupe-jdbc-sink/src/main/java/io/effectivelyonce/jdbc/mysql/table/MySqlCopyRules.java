package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.table.TableValidator;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.MySqlGrants;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The foreign keys and triggers that can make a copy differ from its source, where they have acted already. */
public final class MySqlCopyRules {
    private static final String TRIGGERS = "SELECT concat('trigger ', TRIGGER_NAME) FROM information_schema.TRIGGERS"
            + " WHERE EVENT_OBJECT_SCHEMA = coalesce(?, database()) AND EVENT_OBJECT_TABLE = ?";
    private static final String CASCADES =
            "SELECT concat('foreign key ', CONSTRAINT_NAME) FROM information_schema.REFERENTIAL_CONSTRAINTS"
                    + " WHERE CONSTRAINT_SCHEMA = coalesce(?, database()) AND TABLE_NAME = ? AND DELETE_RULE IN ('CASCADE', 'SET NULL')";

    private static final Database MYSQL = DatabaseKind.MYSQL.database();

    private MySqlCopyRules() {}

    /** Switches foreign keys off for the session of a declared copy, and returns a warning of the rules that still act, or may. */
    public static Optional<String> apply(Connection connection, TableConfig config) throws SQLException {
        if (config.replica()) {
            Sql.execute(connection, "SET SESSION foreign_key_checks = 0");
        } else if (config.deletes().isEmpty() && !config.offsetsAreVersions()) {
            return Optional.empty();
        }
        boolean cascades = !config.replica() && config.deletes().isPresent();
        MySqlGrants grants = new MySqlGrants(connection);
        List<String> rules = new ArrayList<>();
        List<TableName> hidden = new ArrayList<>();
        for (TableName table : TableValidator.tables(config)) {
            List<String> triggers = MySqlCatalog.about(connection, table, TRIGGERS);
            triggers.forEach(rule -> rules.add(rule + " of " + table));
            if (triggers.isEmpty() && !grants.showsTriggers(table) && MYSQL.exists(connection, table)) {
                hidden.add(table);
            }
            if (cascades) {
                MySqlCatalog.about(connection, table, CASCADES).forEach(rule -> rules.add(rule + " of " + table));
            }
        }
        List<String> warnings = new ArrayList<>();
        if (!rules.isEmpty()) {
            warnings.add("These act on the tables, so a copy can lose rows or differ from its source: "
                    + String.join(", ", rules) + ". If the tables are a copy, drop them. "
                    + TableModeOptions.REPLICATION_ROLE
                    + "=replica switches off foreign keys, but this server can't switch off triggers");
        }
        if (!hidden.isEmpty()) {
            warnings.add(unseen(hidden, MYSQL.grantee(connection)));
        }
        return warnings.stream().reduce((one, other) -> one + ". " + other);
    }

    private static String unseen(List<TableName> tables, String user) {
        return "The sink can't see whether " + tables
                + " have triggers, which would make a copy differ from its source. Look with SHOW TRIGGERS as an"
                + " administrator, or let the sink look: "
                + tables.stream()
                        .map(table -> "GRANT TRIGGER ON " + table.sql() + " TO " + user)
                        .collect(Collectors.joining("; "));
    }
}
