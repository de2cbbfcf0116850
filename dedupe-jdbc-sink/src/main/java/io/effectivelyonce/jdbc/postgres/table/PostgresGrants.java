package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;

/** Finds the GRANT statements that the session's role lacks. An object that doesn't exist needs none. */
public final class PostgresGrants {
    /** Finds a table or a sequence by name and schema. Unlike to_regclass, it needs no privilege on that schema. */
    private static final String NAMED = """
            WITH named AS (
                SELECT c.oid, c.relkind FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
                WHERE relname = ?::name AND coalesce(nspname = ?::name, pg_table_is_visible(c.oid)))
            """;

    private static final String ON_SCHEMA = """
            SELECT format('GRANT USAGE ON SCHEMA %I TO %I', nspname, current_user) FROM pg_namespace
            WHERE nspname = ?::name AND NOT has_schema_privilege(oid, 'USAGE')""";

    private static final String ON_TABLE = NAMED + """
            SELECT format('GRANT %s ON %s TO %I', string_agg(privilege, ', '), oid::regclass, current_user)
            FROM named, unnest(?::text[]) AS privilege
            WHERE NOT CASE privilege WHEN 'DELETE' THEN has_table_privilege(oid, privilege)
                ELSE has_any_column_privilege(oid, privilege) END
            GROUP BY oid""";

    private static final String GRANT_SEQUENCE =
            "format('GRANT USAGE ON SEQUENCE %s TO %I', s.oid::regclass, current_user)";
    private static final String LACKS_SEQUENCE =
            "CASE s.relkind WHEN 'S' THEN NOT has_sequence_privilege(s.oid, 'USAGE, UPDATE') END";

    /** An identity column has no entry in pg_attrdef, and needs no privilege on its sequence. */
    private static final String ON_DEFAULTS = NAMED + "SELECT " + GRANT_SEQUENCE + """
            , attname, (SELECT count(*) FROM pg_attribute earlier
                WHERE earlier.attrelid = adrelid AND earlier.attnum BETWEEN 1 AND adnum AND NOT earlier.attisdropped)
            FROM named JOIN pg_attrdef d ON adrelid = named.oid
                JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum
                JOIN pg_depend ON classid = 'pg_attrdef'::regclass AND objid = d.oid AND refclassid = 'pg_class'::regclass
                JOIN pg_class s ON s.oid = refobjid
            WHERE\s""" + LACKS_SEQUENCE;

    private PostgresGrants() {}

    /** Returns the missing grant on the schema that the table's name contains. */
    static List<String> onSchema(Connection connection, TableName table) throws SQLException {
        return Sql.texts(connection, ON_SCHEMA, schemaOf(table));
    }

    /** Returns the missing grants on the table and on its schema. */
    public static List<String> onTable(Connection connection, TableName table, Collection<String> privileges)
            throws SQLException {
        List<String> grants = new ArrayList<>(onSchema(connection, table));
        grants.addAll(Sql.texts(
                connection, ON_TABLE, table.simpleName(), schemaOf(table), Catalog.array(connection, privileges)));
        return grants;
    }

    public static List<String> onSequence(Connection connection, TableName sequence) throws SQLException {
        String query = NAMED + "SELECT " + GRANT_SEQUENCE + " FROM named s WHERE " + LACKS_SEQUENCE;
        return Sql.texts(connection, query, sequence.simpleName(), schemaOf(sequence));
    }

    /**
     * Returns the missing grants on the sequences in the defaults of columns.
     *
     * @param usesDefault gets a column's name and its position, from 1
     */
    public static List<String> onDefaults(
            Connection connection, TableName table, BiPredicate<String, Integer> usesDefault) throws SQLException {
        List<String> grants = new ArrayList<>();
        Sql.forEach(
                connection,
                ON_DEFAULTS,
                row -> {
                    if (usesDefault.test(row.getString(2), row.getInt(3))) {
                        grants.add(row.getString(1));
                    }
                },
                table.simpleName(),
                schemaOf(table));
        return grants;
    }

    private static String schemaOf(TableName table) {
        return table.schema().orElse(null);
    }
}
