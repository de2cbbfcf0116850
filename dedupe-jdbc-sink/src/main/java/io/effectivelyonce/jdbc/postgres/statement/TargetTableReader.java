package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.postgres.PostgresTableDescription.Column;
import io.effectivelyonce.postgres.PostgresTableDescription.UniqueIndex;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads a {@link TargetTable} from the catalog. */
final class TargetTableReader {
    private static final String OF_TABLE = " WHERE c.oid = to_regclass(?)";

    /**
     * Selects one row, whose columns are named after the components of {@link TargetTable}. In all queries, the only
     * parameter is the table's name, and {@link RowOrder#FROM_TABLE} provides the table as {@code c}, and its OID with
     * those of its partitions and inheriting tables as {@code family}.
     *
     * <ul>
     *   <li>{@code plain_keys}: rows conflict only if they have equal values in the columns of a key. The subquery
     *       looks for a counterexample: an exclusion constraint, a partial index, an index of a single partition or
     *       child table, or a part of a key that is an expression, is a generated column, or has another collation or
     *       operator class than the default. A part without a class is an INCLUDE column, which doesn't count.
     *   <li>{@code referenced}: a foreign key refers to the table.
     *   <li>{@code inherited}: the table is an ordinary one ('r') with child tables, and not a partitioned one ('p').
     *   <li>{@code has_derived_values}: the server computes a partition, a generated column, or an index's expression
     *       or predicate from a row.
     *   <li>{@code captured}: logical decoding may read the table's changes.
     *   <li>{@code immediate_keys}: the table has no exclusion constraint, and no deferrable unique key.
     * </ul>
     */
    private static final String TABLE = """
            SELECT coalesce(pg_partition_root(c.oid)::oid, c.oid) AS root,
                NOT EXISTS (SELECT FROM pg_index JOIN pg_class i ON i.oid = indexrelid,
                                 unnest(indkey::int2[], indclass::oid[], indcollation::oid[]) AS part (number, class, rules)
                            WHERE indrelid = ANY (family) AND (indisunique OR indisexclusion) AND class IS NOT NULL
                                AND (indisexclusion OR indpred IS NOT NULL OR indrelid <> c.oid AND NOT i.relispartition
                                     OR NOT EXISTS (SELECT FROM pg_attribute, pg_opclass o
                                                    WHERE attrelid = indrelid AND attnum = number AND attgenerated = ''
                                                        AND attcollation = rules AND o.oid = class AND opcdefault))) AS plain_keys,
                EXISTS (SELECT FROM pg_constraint WHERE confrelid = ANY (family)) AS referenced,
                relkind = 'r' AND relhassubclass AS inherited,
                relkind = 'p' AS partitioned,
                relkind = 'p' OR relispartition
                    OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid AND attgenerated <> '')
                    OR EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND (indexprs IS NOT NULL OR indpred IS NOT NULL)) AS has_derived_values,
            """ + RowOrder.CAPTURED + " AS captured, " + RowOrder.IMMEDIATE_KEYS
            + " AS immediate_keys" + RowOrder.FROM_TABLE + OF_TABLE;

    /** The FROM and WHERE clauses that select each constraint of the family as {@code k}. */
    private static final String FROM_CONSTRAINTS =
            RowOrder.FROM_TABLE + " JOIN pg_constraint k ON conrelid = ANY (family)" + OF_TABLE;

    /** Selects the foreign keys. DISTINCT merges the copies that a key has for the partitions of either table. */
    private static final String FOREIGN_KEYS = "SELECT DISTINCT " + columnNamesSql("conrelid", "conkey")
            + " AS key_columns, coalesce(pg_partition_root(confrelid)::oid, confrelid) AS parent, "
            + columnNamesSql("confrelid", "confkey") + " AS parent_columns" + FROM_CONSTRAINTS
            + " AND contype = 'f'";

    /**
     * Selects the check constraints with their columns. A check that uses the whole row has the column number 0, and
     * counts for all columns.
     */
    private static final String CHECKS =
            "SELECT DISTINCT conname, ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = conrelid"
                    + " AND conkey OPERATOR(pg_catalog.&&) ARRAY[attnum, 0::int2]) AS checked_columns, pg_get_constraintdef(k.oid) AS definition"
                    + FROM_CONSTRAINTS
                    + " AND contype = 'c'";

    private final Connection connection;
    private final TableStatement statement;
    private final String table;

    /** Whether the user lets events share a transaction. {@link ReachedTables} then accepts more triggers. */
    private final boolean sharesTransaction;

    TargetTableReader(Connection connection, TableStatement statement, boolean sharesTransaction) {
        this.connection = connection;
        this.statement = statement;
        this.table = statement.table();
        this.sharesTransaction = sharesTransaction;
    }

    TargetTable read() throws SQLException, NotCombinableException {
        List<TargetTable> found = rows(TABLE, this::toTargetTable);
        refuseIf(found.isEmpty(), table + " is not in the catalog");
        return found.get(0);
    }

    private TargetTable toTargetTable(ResultSet row) throws SQLException {
        PostgresTableDescription description = new PostgresTableDescription(connection, table);
        Map<String, Column> columns = new LinkedHashMap<>();
        description.columns().forEach(column -> columns.put(column.name(), column));
        Set<String> inserted = statement.inserted(columns.keySet()).keySet();
        return new TargetTable(
                // What the statement's write can run, such as triggers, in this table and in others.
                new ReachedTables(connection, TableWrite.of(statement, inserted), sharesTransaction),
                row.getLong("root"),
                columns,
                description.uniqueIndexes().stream()
                        .map(TargetTableReader::plainColumns)
                        .toList(),
                rows(FOREIGN_KEYS, TargetTableReader::foreignKey),
                rows(CHECKS, TargetTableReader::check),
                row.getBoolean("plain_keys"),
                row.getBoolean("immediate_keys"),
                row.getBoolean("referenced"),
                row.getBoolean("inherited"),
                row.getBoolean("partitioned"),
                row.getBoolean("has_derived_values"),
                row.getBoolean("captured"));
    }

    private static TargetTable.ForeignKey foreignKey(ResultSet row) throws SQLException {
        return new TargetTable.ForeignKey(
                Catalog.texts(row, row.findColumn("key_columns")),
                row.getLong("parent"),
                Catalog.texts(row, row.findColumn("parent_columns")));
    }

    private static TargetTable.Check check(ResultSet row) throws SQLException {
        return new TargetTable.Check(
                row.getString("conname"),
                Catalog.texts(row, row.findColumn("checked_columns")),
                row.getString("definition"));
    }

    /** Returns the columns of an index without its expressions, which have empty names. */
    private static List<String> plainColumns(UniqueIndex index) {
        return index.columns().stream()
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    private <T> List<T> rows(String query, Sql.RowReader<T> reader) throws SQLException {
        return Sql.query(connection, query, reader, table);
    }

    /** Returns the SQL that selects the names of the columns with these numbers, in the order of the numbers. */
    private static String columnNamesSql(String relation, String numbers) {
        return "ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = " + relation + " AND attnum = ANY ("
                + numbers + ") ORDER BY array_position(" + numbers + ", attnum))";
    }
}
