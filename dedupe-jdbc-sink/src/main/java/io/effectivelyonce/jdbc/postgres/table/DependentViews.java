package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.table.TableDefinition;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the script that changes the type of a column which views use. PostgreSQL requires those views to be dropped
 * for the change.
 */
final class DependentViews {

    /**
     * If the sink writes to a view, the script alters the column of the same name in the underlying table. The query
     * returns no script if a view has a rule, a column default or a column privilege, which the script wouldn't
     * restore.
     *
     * <p>The parameters are the table, the column and its new type. {@code uses} says which view reads which column,
     * {@code below} and {@code base} lead down to the underlying table, and {@code above} leads up to all views on its
     * column. The steps are ordered by depth: a negative one drops a view, 0 alters the table, and a positive one
     * restores a view.
     */
    private static final String SCRIPT = """
            WITH RECURSIVE uses AS (
                SELECT ev_class AS reader, refobjid AS source, attname FROM pg_rewrite r
                    JOIN pg_depend ON classid = 'pg_rewrite'::regclass AND objid = r.oid AND refclassid = 'pg_class'::regclass
                    LEFT JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
                WHERE rulename = '_RETURN' AND refobjid <> ev_class),
            given AS (SELECT to_regclass(?)::oid AS id, ?::name AS name, ?::text AS type),
            below AS (SELECT id FROM given UNION SELECT source FROM given, below JOIN uses ON reader = below.id WHERE attname = name),
            base AS (SELECT id FROM below JOIN pg_class c ON c.oid = id WHERE relkind <> 'v'),
            above (id, depth) AS (
                SELECT reader, 1 FROM given, base, uses
                WHERE attname = name AND (source = base.id OR source IN (SELECT relid FROM pg_partition_tree(base.id)))
                UNION SELECT reader, depth + 1 FROM above JOIN uses ON source = id WHERE depth < 100),
            views AS (
                SELECT c.*, c.oid::regclass AS view, CASE relkind WHEN 'm' THEN 'MATERIALIZED VIEW' ELSE 'VIEW' END AS kind, depth
                FROM (SELECT id, max(depth) AS depth FROM above GROUP BY id) AS deepest JOIN pg_class c ON c.oid = id),
            steps (depth, place, sql) AS (
                SELECT 0, 0, format('ALTER TABLE %s ALTER COLUMN %I TYPE %s', base.id::regclass, name, type) FROM given, base
                UNION ALL SELECT -depth, 0, format('DROP %s %s', kind, view) FROM views
                UNION ALL SELECT depth, step.* FROM views v, LATERAL (
                    SELECT 1, format('CREATE %s %s%s AS%s', kind, view, ' WITH (' || array_to_string(reloptions, ', ') || ')',
                        rtrim(pg_get_viewdef(v.oid), ';'))
                    UNION ALL SELECT 2, format('ALTER %s %s OWNER TO %s', kind, view, relowner::regrole)
                    UNION ALL SELECT 3, format('GRANT %s ON %s TO %s%s', privilege_type, view,
                            coalesce(nullif(grantee, 0)::regrole::text, 'PUBLIC'), CASE WHEN is_grantable THEN ' WITH GRANT OPTION' END)
                        FROM aclexplode(relacl) WHERE grantee <> relowner
                    UNION ALL SELECT 3, pg_get_triggerdef(t.oid) FROM pg_trigger t WHERE tgrelid = v.oid
                    UNION ALL SELECT 3, pg_get_indexdef(indexrelid) FROM pg_index WHERE indrelid = v.oid
                    UNION ALL SELECT 3, format('COMMENT ON %s IS %L',
                            coalesce('COLUMN ' || view || '.' || quote_ident(attname), kind || ' ' || view), description)
                        FROM pg_description LEFT JOIN pg_attribute ON attrelid = objoid AND attnum = objsubid
                        WHERE classoid = 'pg_class'::regclass AND objoid = v.oid) AS step)
            SELECT string_agg(sql, '; ' ORDER BY depth, place, sql) FROM steps
            HAVING EXISTS (TABLE views) AND (SELECT count(*) FROM base) = 1
                AND NOT EXISTS (SELECT FROM views v JOIN pg_rewrite ON ev_class = v.oid AND rulename <> '_RETURN')
                AND NOT EXISTS (SELECT FROM views v JOIN pg_attribute ON attrelid = v.oid AND (atthasdef OR attacl IS NOT NULL))""";

    /** Matches a quoted name, a literal with escapes, a plain literal, whose content is the group, or white space. */
    private static final Pattern QUOTED_OR_SPACE =
            Pattern.compile("\"[^\"]*+\"|\\bE'(?:[^']++|'')*+'|'((?:[^']++|'')*+)'|\\s++");

    private DependentViews() {}

    /**
     * Returns the statements that drop the views, change the column's type and recreate the views, or empty if no view
     * uses the column. The caller rolls back.
     */
    static Optional<String> changeTypeScript(Connection connection, TableDefinition table, String column, String type)
            throws SQLException {
        // With this search path, the server prints all names with their schemas.
        Sql.run(connection, "SET LOCAL search_path = pg_catalog");
        return Sql.text(connection, SCRIPT, table.sql(), column, type).map(DependentViews::onOneLine);
    }

    /** The server prints a view on several lines, but a message shows a line break as an escape, which isn't SQL. */
    private static String onOneLine(String script) {
        return QUOTED_OR_SPACE.matcher(script).replaceAll(part -> {
            String literal = part.group(1);
            String printed = literal != null
                    ? PrintedSql.literal(IdentifierSyntax.POSTGRES, literal.replace("''", "'"))
                    : part.group().isBlank() ? " " : part.group();
            return Matcher.quoteReplacement(printed);
        });
    }
}
