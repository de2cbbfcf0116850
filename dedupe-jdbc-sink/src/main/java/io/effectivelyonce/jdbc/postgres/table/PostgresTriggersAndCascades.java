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
import java.util.Set;

/**
 * Finds the foreign keys and triggers that can make a replicated table differ from its source table, and switches them
 * off if configured. They have already fired in the source database, and Kafka doesn't preserve the order of changes to
 * different rows.
 *
 * <p>The <em>replica role</em> is the setting {@code session_replication_role = replica}, which switches them off, and
 * {@code config.replica()} says that the user has asked for it. Otherwise "role" means the sink's database user.
 */
public final class PostgresTriggersAndCascades {
    private static final String REPLICA = "SET LOCAL session_replication_role = replica";
    private static final String IS_REPLICA = "SELECT current_setting('session_replication_role') = 'replica'";

    /**
     * Tries the setting and ignores the error of a missing privilege. The catalog doesn't show whether it is allowed,
     * because it doesn't list the rights of administrator roles on managed servers.
     */
    private static final String TRY_REPLICA =
            "DO $$ BEGIN " + REPLICA + "; EXCEPTION WHEN insufficient_privilege THEN NULL; END $$";

    /**
     * Selects the {@code targets}: the {@code id} of each table and partition to examine, and as {@code root} that of
     * its partitioned table, or else its own. If no table is {@code named}, all tables count that the role may write.
     */
    private static final String TARGETS = """
            SELECT oid AS id, coalesce(pg_partition_root(oid), oid) AS root FROM pg_class
            WHERE relkind IN ('r', 'p') AND CASE WHEN EXISTS (TABLE named)
                THEN oid IN (TABLE named) OR pg_partition_root(oid) IN (TABLE named)
                ELSE has_table_privilege(oid, 'INSERT') END""";

    /**
     * Selects the {@code keys}: the targets' rows of pg_constraint, each with the {@code root} of its table. There are
     * none under the replica role. A foreign key leads from the child {@code root} to the parent {@code confrelid}.
     */
    private static final String KEYS =
            "SELECT c.*, root FROM pg_constraint c JOIN targets ON id = conrelid WHERE conparentid = 0 AND NOT ?";

    /** Selects the {@code paths}: each pair of a child and a parent that a chain of foreign keys connects. */
    private static final String PATHS = """
            SELECT root, confrelid FROM keys WHERE contype = 'f'
            UNION SELECT child, confrelid FROM paths JOIN keys ON root = parent AND contype = 'f'\
            """;

    // The following conditions test one row of keys. 'c', 'n' and 'd' are CASCADE, SET NULL and SET DEFAULT.

    private static final String CASCADES_ON_DELETE = "confdeltype IN ('c', 'n', 'd')";

    /** A reference to a primary key is exempt, because a change of that key arrives as a delete and an insert. */
    private static final String CASCADES_ON_UPDATE =
            "confupdtype IN ('c', 'n', 'd') AND conindid NOT IN (SELECT indexrelid FROM pg_index WHERE indisprimary)";

    /** Such a constraint lets two rows swap their values in the source, and each change then waits for the other. */
    private static final String IS_DEFERRABLE_UNIQUE_OR_EXCLUSION = "contype IN ('u', 'x') AND condeferrable";

    /**
     * A path leads from the parent back to the child. Every cycle of several tables has a foreign key to a table whose
     * name sorts later, so dropping only those keys is enough.
     */
    private static final String CLOSES_CYCLE_OF_TABLES =
            "root::regclass::text < confrelid::regclass::text AND (confrelid, root) IN (TABLE paths)";

    /**
     * When the primary key of such a parent changes, the new row waits for the old row, the old row for its children,
     * and the children for the new row.
     */
    private static final String PARENT_HAS_SECOND_UNIQUE_KEY =
            "confrelid IN (SELECT id FROM targets JOIN pg_index ON indrelid = id AND indisunique GROUP BY id HAVING count(*) > 1)";

    /** Selects whether the key changes other rows, and whether it can make changes wait for each other in a cycle. */
    private static final String KINDS_OF_KEY = "SELECT "
            + anyOf(CASCADES_ON_DELETE, CASCADES_ON_UPDATE) + " AS cascades, "
            + anyOf(IS_DEFERRABLE_UNIQUE_OR_EXCLUSION, CLOSES_CYCLE_OF_TABLES, PARENT_HAS_SECOND_UNIQUE_KEY)
            + " AS may_form_cycle";

    /** The fix drops the key. A key that only cascades is added again without its actions. */
    private static final String ACTIVE_KEYS = """
            SELECT cascades,
                format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname)
                    || CASE WHEN may_form_cycle THEN '' ELSE format(', ADD CONSTRAINT %I %s', conname,
                        regexp_replace(pg_get_constraintdef(oid), ' ON (UPDATE|DELETE) .*', '')) END,
                format('CONSTRAINT %I ON %s', conname, conrelid::regclass)
            FROM keys, LATERAL (""" + KINDS_OF_KEY + ") AS kinds WHERE cascades OR may_form_cycle";

    /**
     * Selects the ordinary triggers ('O') on INSERT, DELETE or UPDATE, which the replica role switches off. ENABLE
     * ALWAYS and ENABLE REPLICA are the user's choice, and TimescaleDB's own trigger changes no row. If no table is
     * named, a trigger is known to falsify a replica only once its table is written.
     */
    private static final String ACTIVE_TRIGGERS = """
            SELECT EXISTS (TABLE named) OR EXISTS (SELECT FROM unnest(?::text[]) AS name WHERE to_regclass(name) IN (id, root)),
                format('ALTER TABLE %s DISABLE TRIGGER %I', tgrelid::regclass, tgname),
                format('TRIGGER %I ON %s', tgname, tgrelid::regclass)
            FROM pg_trigger JOIN targets ON id = tgrelid
            WHERE NOT tgisinternal AND tgenabled = 'O' AND tgtype & 28 <> 0 AND tgname <> 'ts_insert_blocker' AND NOT ?""";

    /**
     * Selects for each key or trigger that acts whether it falsifies a replica, the statement that is its fix, and its
     * name. The parameters are the configured tables, whether the session has the replica role, the tables that are
     * being written, and again whether it has that role.
     */
    private static final String ACTIVE = """
            WITH RECURSIVE named AS (SELECT to_regclass(name) AS id FROM unnest(?::text[]) AS name),
                targets AS (%s),
                keys AS (%s),
                paths (child, parent) AS (%s)
            %s UNION ALL %s ORDER BY 2""".formatted(TARGETS, KEYS, PATHS, ACTIVE_KEYS, ACTIVE_TRIGGERS);

    private final TableConfig config;

    /** The constraints and triggers that act, as "CONSTRAINT name ON table" or "TRIGGER name ON table". */
    private final List<String> names = new ArrayList<>();

    /** The statements that remove or disable them. */
    private final List<String> fixes = new ArrayList<>();

    /** Whether each transaction has to set the replica role, because the session doesn't begin with it. */
    private boolean transactionsMustSetRole;

    /**
     * Whether the sink writes with {@code session_replication_role = replica}, so that ordinary triggers and foreign
     * keys don't act.
     */
    private boolean hasReplicaRole;

    private boolean falsifiesReplica;
    private String role = "";

    /**
     * The login role is named in the advice, because ALTER ROLE ... SET takes effect only for the role that logs in.
     */
    private String login = "";

    private PostgresTriggersAndCascades(TableConfig config) {
        this.config = config;
    }

    private static String anyOf(String... conditions) {
        return String.join(" OR ", conditions);
    }

    /**
     * Reads the triggers and foreign keys of the configured tables, or of all tables that the role may write if the
     * topics aren't known. The caller rolls back.
     */
    public static PostgresTriggersAndCascades read(Connection connection, TableConfig config) throws SQLException {
        PostgresTriggersAndCascades rules = new PostgresTriggersAndCascades(config);
        if (config.replica() || (config.deletes().isPresent() && !config.statedOrigin())) {
            rules.readRole(connection);
            rules.switchOffIfWanted(connection);
            rules.readActive(connection, Set.of());
        }
        return rules;
    }

    /**
     * Reads the triggers and foreign keys for a session that writes without switching them off. It goes on doing so
     * even if the role has got the privilege since. The caller rolls back.
     */
    static PostgresTriggersAndCascades readWithoutSwitchingOff(
            Connection connection, TableConfig config, Set<TableName> written) throws SQLException {
        PostgresTriggersAndCascades rules = new PostgresTriggersAndCascades(config);
        rules.readRole(connection);
        rules.readActive(connection, written);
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

    private void readActive(Connection connection, Set<TableName> written) throws SQLException {
        List<String> tables =
                TableValidator.tables(config).stream().map(TableName::sql).toList();
        Sql.RowUser add = row -> {
            falsifiesReplica |= row.getBoolean(1);
            fixes.add(row.getString(2));
            names.add(row.getString(3));
        };
        Sql.forEach(
                connection,
                ACTIVE,
                add,
                Catalog.array(connection, tables),
                hasReplicaRole,
                Catalog.array(connection, written.stream().map(TableName::sql).toList()),
                hasReplicaRole);
    }

    /**
     * Returns the settings with which each transaction switches triggers and foreign keys off; empty if none are
     * needed.
     */
    public Map<String, String> settings() {
        return transactionsMustSetRole ? Map.of("session_replication_role", "replica") : Map.of();
    }

    /**
     * Returns an error if a cascade or a trigger acts again on tables that are configured as replicas, because the loss
     * would be silent.
     */
    public Optional<String> problem() {
        return config.replica() && falsifiesReplica ? warning() : Optional.empty();
    }

    public Optional<String> warning() {
        if (fixes.isEmpty()) {
            return Optional.empty();
        }
        String found = "Cascades, triggers, or keys that can block each other act on the tables";
        if (!config.replica()) {
            // The tables may not be replicas, so the warning contains no SQL that would remove constraints or triggers
            // which they need.
            return Optional.of(found + ": " + String.join(", ", names)
                    + ". If the tables are not a CDC replica, set " + TableModeOptions.REPLICATION_ROLE
                    + "=origin, which only silences this warning. A replica can lose rows or differ from its source,"
                    + " so for a replica set "
                    + TableModeOptions.REPLICATION_ROLE
                    + "=replica. The sink's writes then fire no ordinary trigger, not even a history trigger");
        }
        String switchOffAdvice =
                "Allow the sink to disable them with GRANT SET ON PARAMETER session_replication_role TO " + role
                        + " (before PostgreSQL 15: ALTER ROLE " + login
                        + " SET session_replication_role = replica) and restart it, or remove them. ";
        String keepTriggers =
                "To keep a trigger that is meant to act on the replica, such as a history trigger, write ENABLE"
                        + " ALWAYS instead of DISABLE. ";
        return Optional.of(found + ", so a CDC replica can lose rows or differ from its source. "
                + switchOffAdvice
                + (names.stream().anyMatch(name -> name.startsWith("TRIGGER")) ? keepTriggers : "")
                + "For all tables, run: " + String.join("; ", fixes));
    }
}
