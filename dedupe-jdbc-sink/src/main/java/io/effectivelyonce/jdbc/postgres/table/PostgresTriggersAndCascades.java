package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.table.TableValidator;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the foreign keys and triggers that can make the copy of a table differ from its source table, and switches them
 * off if configured. They have already acted in the source database, and Kafka keeps no order between the changes of
 * different rows.
 *
 * <p>The <em>replica role</em> is the setting {@code session_replication_role = replica}, which switches them off, and
 * {@code config.replica()} says that the user has asked for it. Otherwise "role" means the sink's database user.
 */
public final class PostgresTriggersAndCascades {
    private static final String REPLICA = "SET LOCAL session_replication_role = replica";
    private static final String IS_REPLICA = "SELECT current_setting('session_replication_role') = 'replica'";

    /**
     * Tries the setting and ignores the error of a missing privilege. The catalog can't tell whether it is allowed,
     * because it doesn't list the rights of administrator roles on managed servers.
     */
    private static final String TRY_REPLICA =
            "DO $$ BEGIN " + REPLICA + "; EXCEPTION WHEN insufficient_privilege THEN NULL; END $$";

    /**
     * Finds triggers, cascading foreign keys, and constraints that can make changes wait for each other in a cycle.
     * Every cycle of tables has a foreign key to a table whose name sorts later, so dropping those keys breaks all
     * cycles. A parent with a second unique key also forms a cycle when its primary key changes: the new row waits for
     * the old row, the old row for its children, and the children for the new row.
     *
     * <p>The first parameter has the tables' names; if it is empty, all tables count that the role may write. The
     * second and the third both say whether the session has the replica role. No key acts then, and the triggers
     * enabled for replicas ('R') fire instead of the ordinary ones ('O'). Those with 'A' always fire.
     *
     * <p>Each row is one constraint or trigger: whether it cascades ('c', 'n' and 'd' are CASCADE, SET NULL and SET
     * DEFAULT), the statement that removes it, and its name for messages.
     */
    private static final String ACTIVE = """
            WITH RECURSIVE named AS (SELECT to_regclass(name) AS id FROM unnest(?::text[]) AS name),
            targets AS (SELECT oid AS id, coalesce(pg_partition_root(oid), oid) AS root FROM pg_class
                    WHERE relkind IN ('r', 'p') AND CASE WHEN EXISTS (TABLE named)
                        THEN oid IN (TABLE named) OR pg_partition_root(oid) IN (TABLE named)
                        ELSE has_table_privilege(oid, 'INSERT') END),
            keys AS (SELECT c.*, root FROM pg_constraint c JOIN targets ON id = conrelid WHERE conparentid = 0 AND NOT ?),
            paths (child, parent) AS (SELECT root, confrelid FROM keys WHERE contype = 'f'
                                      UNION SELECT child, confrelid FROM paths JOIN keys ON root = parent AND contype = 'f')
            SELECT cascades, format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname)
                || CASE WHEN may_form_cycle THEN '' ELSE format(', ADD CONSTRAINT %I %s', conname,
                    regexp_replace(pg_get_constraintdef(oid), ' ON (UPDATE|DELETE) .*', '')) END,
                format('CONSTRAINT %I ON %s', conname, conrelid::regclass)
            FROM keys, LATERAL (SELECT
                confdeltype IN ('c', 'n', 'd') OR confupdtype IN ('c', 'n', 'd')
                    AND conindid NOT IN (SELECT indexrelid FROM pg_index WHERE indisprimary) AS cascades,
                contype IN ('u', 'x') AND condeferrable OR root::regclass::text < confrelid::regclass::text
                    AND (confrelid, root) IN (TABLE paths)
                    OR confrelid IN (SELECT id FROM targets JOIN pg_index ON indrelid = id AND indisunique
                                     GROUP BY id HAVING count(*) > 1) AS may_form_cycle) AS kinds
            WHERE cascades OR may_form_cycle
            UNION ALL
            SELECT false, format('ALTER TABLE %s DISABLE TRIGGER %I', tgrelid::regclass, tgname),
                format('TRIGGER %I ON %s', tgname, tgrelid::regclass)
            FROM pg_trigger JOIN targets ON id = tgrelid
            WHERE NOT tgisinternal AND tgenabled::text IN ('A', CASE WHEN ? THEN 'R' ELSE 'O' END)
            ORDER BY 2""";

    private final TableConfig config;

    /** The constraints and triggers that act, as "CONSTRAINT name ON table" or "TRIGGER name ON table". */
    private final List<String> names = new ArrayList<>();

    /** The statements that remove or disable them. */
    private final List<String> remedies = new ArrayList<>();

    /** Whether each transaction has to set the replica role, because the session doesn't begin with it. */
    private boolean transactionsMustSetRole;

    /**
     * Whether the sink writes with {@code session_replication_role = replica}, so that ordinary triggers and foreign
     * keys don't act.
     */
    private boolean hasReplicaRole;

    private boolean foundCascade;
    private String role = "";

    /**
     * The login role is named in the advice, because ALTER ROLE ... SET takes effect only for the role that logs in.
     */
    private String login = "";

    private PostgresTriggersAndCascades(TableConfig config) {
        this.config = config;
    }

    /**
     * Reads the triggers and foreign keys of the configured tables, or of all tables that the role may write if the
     * topics aren't known. The caller rolls back.
     */
    public static PostgresTriggersAndCascades read(Connection connection, TableConfig config) throws SQLException {
        PostgresTriggersAndCascades rules = new PostgresTriggersAndCascades(config);
        if (config.replica() || config.deletes().isPresent()) {
            rules.readRole(connection);
            rules.switchOffIfWanted(connection);
            rules.readActive(connection);
        }
        return rules;
    }

    /**
     * Reads the triggers and foreign keys for a session that writes without switching them off. It goes on doing so
     * even if the role has got the privilege since. The caller rolls back.
     */
    static PostgresTriggersAndCascades readWithoutSwitchingOff(Connection connection, TableConfig config)
            throws SQLException {
        PostgresTriggersAndCascades rules = new PostgresTriggersAndCascades(config);
        rules.readRole(connection);
        rules.readActive(connection);
        return rules;
    }

    private void readRole(Connection connection) throws SQLException {
        role = Catalog.currentRole(connection);
        login = Sql.text(connection, "SELECT quote_ident(session_user)").orElseThrow();
        hasReplicaRole = Catalog.isTrue(connection, IS_REPLICA);
    }

    private void switchOffIfWanted(Connection connection) throws SQLException {
        if (config.replica() && !hasReplicaRole) {
            trySwitchingOff(connection);
            transactionsMustSetRole = Catalog.isTrue(connection, IS_REPLICA);
            hasReplicaRole = transactionsMustSetRole;
        }
    }

    /** Switches triggers and foreign keys off for the current transaction, if the role may. */
    static void trySwitchingOff(Connection connection) throws SQLException {
        Sql.run(connection, TRY_REPLICA);
    }

    private void readActive(Connection connection) throws SQLException {
        List<String> tables =
                TableValidator.tables(config).stream().map(TableName::sql).toList();
        Sql.RowUser add = row -> {
            foundCascade |= row.getBoolean(1);
            remedies.add(row.getString(2));
            names.add(row.getString(3));
        };
        Sql.forEach(connection, ACTIVE, add, Catalog.array(connection, tables), hasReplicaRole, hasReplicaRole);
    }

    /**
     * Returns the settings with which each transaction switches triggers and foreign keys off; empty if none are
     * needed.
     */
    public Map<String, String> settings() {
        return transactionsMustSetRole ? Map.of("session_replication_role", "replica") : Map.of();
    }

    /**
     * Returns an error if a cascade could delete rows of tables that are configured as replicas, because the loss would
     * be silent.
     */
    public Optional<String> problem() {
        return config.replica() && foundCascade ? warning() : Optional.empty();
    }

    public Optional<String> warning() {
        if (remedies.isEmpty()) {
            return Optional.empty();
        }
        String found = "Cascades, triggers, or keys that can block each other act on the tables";
        if (!config.replica()) {
            // The tables may not be replicas, so the warning contains no SQL that would remove constraints or triggers
            // which they need.
            return Optional.of(found + ": " + String.join(", ", names)
                    + ". If the tables are not a copy, change nothing. A copy can lose rows or differ from its source, so for a copy set "
                    + TableModeOptions.REPLICATION_ROLE
                    + "=replica. The sink's writes then fire no ordinary trigger, not even one that keeps a history");
        }
        String switchOffAdvice =
                "Let the sink switch them off with GRANT SET ON PARAMETER session_replication_role TO " + role
                        + " (before PostgreSQL 15: ALTER ROLE " + login
                        + " SET session_replication_role = replica) and restart it, or remove them. ";
        String keepTriggers =
                "Don't switch off a trigger that is meant to act on the copy, such as one that keeps its history. ";
        return Optional.of(found + ", so a copy can lose rows or differ from its source. "
                + (hasReplicaRole ? "" : switchOffAdvice)
                + (names.stream().anyMatch(name -> name.startsWith("TRIGGER")) ? keepTriggers : "")
                + "For all tables, run: " + String.join("; ", remedies));
    }
}
