package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Finds code that a write can reach and that may send a notification. PostgreSQL delivers a notification at the commit,
 * even if that commit is asynchronous. If a crash then loses the commit, the event is applied again and notifies twice.
 */
final class Notifications {
    /**
     * Follows a piece of SQL to everything that it may run. Each word of its text, and of a function's source, may be
     * the name of a table or a function in any schema. Objects with an OID below 16384 are built in.
     */
    private static final String SENDER = """
            WITH RECURSIVE reached (class, id, source) AS (
                SELECT 0::regclass, 0::oid, ?::text COLLATE "default"
                UNION
                SELECT further.*, coalesce((SELECT prosrc FROM pg_proc p
                    WHERE p.tableoid = further.class AND p.oid = further.id), '') COLLATE "default"
                FROM reached,
                    LATERAL (SELECT (regexp_split_to_array(lower(source), '[^[:alnum:]_]+')
                        || ARRAY(SELECT name[1] FROM regexp_matches(source, '"([^"]+)"', 'g') AS name))::name[]
                        OFFSET 0) AS text (words),
                    LATERAL (
                        SELECT tableoid::regclass, oid FROM pg_class WHERE relname = ANY (words)
                        UNION ALL SELECT tableoid, oid FROM pg_proc WHERE proname = ANY (words)
                        -- Dynamic SQL can write to any table.
                        UNION ALL SELECT 'pg_proc'::regclass, tgfoid FROM pg_trigger WHERE 'execute' = ANY (words)
                        -- A table leads to its triggers, its cascades, its partitions and its expressions.
                        UNION ALL SELECT 'pg_proc'::regclass, tgfoid FROM pg_trigger
                        WHERE class = 'pg_class'::regclass AND tgrelid = id AND tgenabled <> 'D'
                        UNION ALL SELECT class, tgconstrrelid FROM pg_trigger
                        WHERE class = 'pg_class'::regclass AND tgrelid = id
                            AND tgfoid::regproc::text ~ 'RI_FKey_(cascade|setnull|setdefault)_'
                        UNION ALL SELECT class, inhrelid FROM pg_inherits
                        WHERE class = 'pg_class'::regclass AND inhparent = id
                        UNION ALL SELECT classid, objid FROM pg_depend
                        WHERE class = 'pg_class'::regclass AND refclassid = class AND refobjid = id AND deptype IN ('a', 'i')
                            AND classid = ANY ('{pg_rewrite,pg_attrdef,pg_constraint,pg_policy}'::regclass[])
                        -- A parsed expression leads to its functions and its tables, but a foreign key writes no parent.
                        UNION ALL SELECT refclassid, refobjid FROM pg_depend
                        WHERE classid = class AND objid = id AND class <> 'pg_class'::regclass
                            AND (refclassid = 'pg_proc'::regclass
                                OR refclassid = 'pg_class'::regclass AND class <> 'pg_constraint'::regclass)
                    ) AS further (class, id)
                WHERE further.id >= 16384)
            SELECT CASE id WHEN 0 THEN 'a statement' ELSE pg_describe_object(class, id, 0) END FROM reached
            -- The extension tcn has the function triggered_change_notification.
            WHERE source ~* '\\m(pg_notify\\M|notify[\\s"]|triggered_change_notification)'
                OR concat((SELECT ev_action FROM pg_rewrite r WHERE r.tableoid = class AND r.oid = id),
                          (SELECT to_jsonb(p) FROM pg_proc p WHERE p.tableoid = class AND p.oid = id AND prosrc = ''))
                    ~ concat('[{]NOTIFY|:funcid ', 'pg_catalog.pg_notify'::regproc::oid, ' ')
            LIMIT 1""";

    private Notifications() {}

    /**
     * Describes the first code that may send a notification, if there is any.
     *
     * @param sql the text of the statements, or the name of a table in SQL
     */
    static Optional<String> senderReachedBy(Connection connection, String sql) throws SQLException {
        return Catalog.uncompiled(connection, SENDER, row -> row.getString(1), sql).stream()
                .findFirst();
    }
}
