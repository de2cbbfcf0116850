package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.table.TableValidator;
import io.effectivelyonce.mysql.MySqlCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the foreign keys and triggers that can make a replicated table diverge from its source table. They have already
 * fired in the source database.
 */
public final class MySqlTriggersAndCascades {
    private static final String CASCADES =
            "SELECT concat('foreign key ', CONSTRAINT_NAME) FROM information_schema.REFERENTIAL_CONSTRAINTS"
                    + " WHERE CONSTRAINT_SCHEMA = coalesce(?, database()) AND TABLE_NAME = ? AND DELETE_RULE IN ('CASCADE', 'SET NULL')";

    private MySqlTriggersAndCascades() {}

    /**
     * Switches foreign keys off for the session if the tables are configured as replicas, and returns a warning about
     * the triggers and cascades that still act.
     */
    public static Optional<String> apply(Connection connection, TableConfig config) throws SQLException {
        if (config.replica()) {
            Sql.execute(connection, "SET SESSION foreign_key_checks = 0");
        } else if (config.statedOrigin() || (config.deletes().isEmpty() && !config.offsetsAreVersions())) {
            return Optional.empty();
        }
        boolean cascades = !config.replica() && config.deletes().isPresent();
        List<String> rules = new ArrayList<>();
        for (TableName table : TableValidator.tables(config)) {
            MySqlCatalog.triggers(connection, table)
                    .forEach(trigger -> rules.add("trigger " + trigger + " of " + table));
            if (cascades) {
                MySqlCatalog.about(connection, table, CASCADES).forEach(rule -> rules.add(rule + " of " + table));
            }
        }
        return rules.isEmpty()
                ? Optional.empty()
                : Optional.of("These act on the tables, so a CDC replica can lose rows or differ from its source: "
                        + String.join(", ", rules) + ". If the tables are a CDC replica, drop them. "
                        + TableModeOptions.REPLICATION_ROLE
                        + "=replica disables foreign keys, but this server can't disable triggers. If they are not a"
                        + " replica, set that option to origin, which only silences this warning");
    }
}
