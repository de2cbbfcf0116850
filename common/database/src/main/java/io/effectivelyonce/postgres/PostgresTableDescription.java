package io.effectivelyonce.postgres;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Reads the name, the columns and the unique indexes of one table or view from PostgreSQL's catalog. Each method sends
 * one query, and returns an empty result if the table doesn't exist. The role needs no privilege on the table.
 */
public final class PostgresTableDescription {
    /**
     * The table's entry in {@code pg_class}.
     *
     * @param name the name with its schema
     * @param inherited whether tables other than partitions inherit from the table
     */
    public record Entry(TableName name, boolean partitioned, boolean inherited) {}

    /**
     * The type of a column.
     *
     * @param name the name in the catalog, such as {@code int4}; for a domain, the name of the type on which the domain
     *     is defined
     * @param builtInName the name of a built-in type, {@code enum} for an enum, and empty for any other type
     * @param plain the type as SQL without its length or precision, such as {@code character varying}
     * @param declared the type as SQL with its length or precision
     * @param forCast the quoted type to which a value can be cast without being cut. A cast to a domain with a length
     *     would cut the value, so such a domain is replaced by its base type.
     * @param modifier the length or precision as the catalog encodes it, which may come from a domain; -1 if there is
     *     none
     */
    public record Type(String name, String builtInName, String plain, String declared, String forCast, int modifier) {}

    /** Whether a column is an identity column, and whether an INSERT may give it a value. */
    public enum Identity {
        NONE,
        BY_DEFAULT,
        ALWAYS
    }

    /**
     * A column. The catalog has only the type for a column of a view, so the other attributes are those of the
     * underlying column with the same name.
     *
     * @param defaultValue the SQL of the column's default or generation expression, or the call of {@code nextval} for
     *     an identity column; empty if there is none
     * @param domainDefault the SQL of the default of the column's domain; empty if there is none
     * @param deterministic whether the column's collation, if it has one, treats only identical strings as equal
     */
    public record Column(
            String name,
            Type type,
            boolean notNull,
            boolean domainNotNull,
            String defaultValue,
            String domainDefault,
            Identity identity,
            boolean generated,
            boolean deterministic) {
        /** Returns the SQL of the column's own default, or else of its domain's; empty if there is neither. */
        public String effectiveDefault() {
            return defaultValue.isEmpty() ? domainDefault : defaultValue;
        }

        /** Returns whether an INSERT fails unless it supplies a value for this column. */
        public boolean isRequired() {
            return (notNull || domainNotNull) && effectiveDefault().isEmpty();
        }
    }

    /**
     * A unique index.
     *
     * @param columns the key columns in their order; an expression has an empty name
     * @param conflictTarget whether ON CONFLICT finds the index by its columns alone
     */
    public record UniqueIndex(List<String> columns, boolean primary, boolean conflictTarget) {}

    private static final String ENTRY = """
            SELECT nspname, relname, relkind = 'p' AS partitioned,
                relkind = 'r' AND EXISTS (SELECT FROM pg_inherits WHERE inhparent = c.oid) AS inherited
            FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE c.oid = to_regclass(?)""";

    /**
     * Selects one row for each column of the table that the parameter names. The aliases mean:
     *
     * <ul>
     *   <li>{@code a} is the column, {@code t} its type, and {@code base} the type on which a domain is defined.
     *   <li>{@code limited} is the first of the nested domains that has a length, and {@code cast_to} is the base type
     *       of that domain, or else {@code t}.
     *   <li>{@code v} is the underlying column with the same name, if the table is a view.
     *   <li>{@code storing} is the column that stores the values: {@code v} if there is one, and otherwise {@code a}.
     * </ul>
     */
    private static final String COLUMNS = """
            SELECT a.attname AS name,
                coalesce(base.typname, t.typname) AS type_name,
                CASE WHEN t.typtype = 'e' THEN 'enum' WHEN t.typnamespace = 'pg_catalog'::regnamespace THEN t.typname ELSE '' END
                    AS built_in_name,
                format_type(a.atttypid, NULL) AS plain,
                format_type(a.atttypid, a.atttypmod) AS declared,
                nspname AS cast_schema,
                cast_to.typname AS cast_name,
                greatest(a.atttypmod, limited.typtypmod) AS modifier,
                storing.attnotnull AS not_null,
                (WITH RECURSIVE domains AS (SELECT t.typbasetype, t.typnotnull
                        UNION ALL SELECT under.typbasetype, under.typnotnull
                            FROM domains JOIN pg_type under ON under.oid = domains.typbasetype)
                    SELECT bool_or(typnotnull) FROM domains) AS domain_not_null,
                CASE WHEN storing.attidentity = '' THEN coalesce(pg_get_expr(adbin, adrelid), '')
                    ELSE coalesce((SELECT format('nextval(%L::regclass)', objid::regclass) FROM pg_depend
                                   WHERE refclassid = 'pg_class'::regclass AND classid = refclassid AND deptype = 'i'
                                       AND refobjid = storing.attrelid AND refobjsubid = storing.attnum LIMIT 1), 'nextval()') END
                    AS default_value,
                coalesce(pg_get_expr(t.typdefaultbin, 0), t.typdefault, '') AS domain_default,
                CASE storing.attidentity WHEN 'a' THEN 'ALWAYS' WHEN 'd' THEN 'BY_DEFAULT' ELSE 'NONE' END AS identity,
                storing.attgenerated <> '' AS generated,
                coalesce(collisdeterministic, true) AS deterministic
            FROM pg_attribute a JOIN pg_type t ON t.oid = a.atttypid
                LEFT JOIN pg_type base ON base.oid = t.typbasetype
                LEFT JOIN LATERAL (WITH RECURSIVE nested AS (SELECT t.typbasetype, t.typtypmod
                        UNION ALL SELECT under.typbasetype, under.typtypmod
                            FROM nested JOIN pg_type under ON under.oid = nested.typbasetype)
                    SELECT * FROM nested WHERE typtypmod >= 0 LIMIT 1) limited ON true
                JOIN pg_type cast_to ON cast_to.oid = coalesce(limited.typbasetype, t.oid)
                JOIN pg_namespace n ON n.oid = cast_to.typnamespace
                LEFT JOIN pg_collation co ON co.oid = a.attcollation
                LEFT JOIN LATERAL (SELECT below.attrelid, below.attnum FROM pg_rewrite r
                        JOIN pg_depend d ON d.classid = 'pg_rewrite'::regclass AND d.objid = r.oid
                            AND d.refclassid = 'pg_class'::regclass
                        JOIN pg_attribute below ON below.attrelid = d.refobjid AND below.attnum = d.refobjsubid
                    WHERE r.ev_class = a.attrelid AND r.rulename = '_RETURN' AND below.attname = a.attname LIMIT 1) v ON true
                JOIN pg_attribute storing ON storing.attrelid = coalesce(v.attrelid, a.attrelid)
                    AND storing.attnum = coalesce(v.attnum, a.attnum)
                LEFT JOIN pg_attrdef ON adrelid = storing.attrelid AND adnum = storing.attnum
            WHERE a.attrelid = to_regclass(?) AND a.attnum > 0 AND NOT a.attisdropped ORDER BY a.attnum""";

    private static final String UNIQUE_INDEXES = """
            SELECT ARRAY(SELECT coalesce(attname::text, '')
                         FROM unnest(indkey::int2[]) WITH ORDINALITY AS part (number, place)
                             LEFT JOIN pg_attribute ON attrelid = indrelid AND attnum = number
                         WHERE place <= indnkeyatts ORDER BY place) AS key_columns,
                indisprimary,
                indimmediate AND indisvalid AND indpred IS NULL AND indexprs IS NULL AS conflict_target
            FROM pg_index WHERE indrelid = to_regclass(?) AND indisunique ORDER BY NOT indisprimary, indexrelid""";

    private final Connection connection;
    private final String table;

    /** @param table the table's name as SQL */
    public PostgresTableDescription(Connection connection, String table) {
        this.connection = connection;
        this.table = table;
    }

    public Optional<Entry> entry() throws SQLException {
        Sql.RowReader<Entry> entry = row -> new Entry(
                new TableName(List.of(row.getString("nspname"), row.getString("relname"))),
                row.getBoolean("partitioned"),
                row.getBoolean("inherited"));
        return Sql.query(connection, ENTRY, entry, table).stream().findFirst();
    }

    /** Returns the columns in the table's order. */
    public List<Column> columns() throws SQLException {
        return Sql.query(connection, COLUMNS, PostgresTableDescription::column, table);
    }

    private static Column column(ResultSet row) throws SQLException {
        Type type = new Type(
                row.getString("type_name"),
                row.getString("built_in_name"),
                row.getString("plain"),
                row.getString("declared"),
                new TableName(List.of(row.getString("cast_schema"), row.getString("cast_name"))).sql(),
                row.getInt("modifier"));
        return new Column(
                row.getString("name"),
                type,
                row.getBoolean("not_null"),
                row.getBoolean("domain_not_null"),
                row.getString("default_value"),
                row.getString("domain_default"),
                Identity.valueOf(row.getString("identity")),
                row.getBoolean("generated"),
                row.getBoolean("deterministic"));
    }

    /** Returns the unique indexes, beginning with the primary key. */
    public List<UniqueIndex> uniqueIndexes() throws SQLException {
        Sql.RowReader<UniqueIndex> index = row -> new UniqueIndex(
                Catalog.texts(row, row.findColumn("key_columns")),
                row.getBoolean("indisprimary"),
                row.getBoolean("conflict_target"));
        return Sql.query(connection, UNIQUE_INDEXES, index, table);
    }
}
