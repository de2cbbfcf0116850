package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.mysql.statement.HiddenTriggerWarning;
import io.effectivelyonce.jdbc.mysql.statement.ShowCreateTable;
import io.effectivelyonce.jdbc.table.TableDefinition;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A column together with all columns that foreign keys link to it, directly or indirectly, as far as the user can see
 * them.
 */
final class ForeignKeyColumns {
    /** Selects the foreign keys from and to a column. The parameters are its database, table and name, twice. */
    private static final String LINKS = """
            SELECT constraint_name, table_schema, table_name, column_name,
                referenced_table_schema, referenced_table_name, referenced_column_name
            FROM information_schema.key_column_usage WHERE referenced_table_name IS NOT NULL
                AND ((table_schema = ? AND table_name = ? AND column_name = ?)
                    OR (referenced_table_schema = ? AND referenced_table_name = ? AND referenced_column_name = ?))""";

    record Column(TableDefinition table, String name) {}

    /** A column at one end of a foreign key. */
    private record End(TableName table, String column) {}

    private record Key(TableName table, String name) {}

    private record Link(String name, End child, End parent) {}

    private final List<Column> columns = new ArrayList<>();

    /** The foreign keys between the columns, each with its clause from CREATE TABLE. */
    private final Map<Key, String> keys = new LinkedHashMap<>();

    ForeignKeyColumns(Connection connection, TableDefinition table, String column) throws SQLException {
        MySqlTableCatalog catalog = new MySqlTableCatalog(connection, new HiddenTriggerWarning());
        List<End> ends =
                new ArrayList<>(List.of(new End(TableName.parse(table.sql(), IdentifierSyntax.MYSQL), column)));
        // The list grows meanwhile, until every linked column has been visited.
        for (int i = 0; i < ends.size(); i++) {
            End end = ends.get(i);
            Optional<TableDefinition> definition = catalog.read(end.table());
            if (definition.filter(seen -> seen.has(end.column())).isEmpty()) {
                continue;
            }
            columns.add(new Column(definition.get(), end.column()));
            for (Link link : links(connection, end)) {
                String start = "CONSTRAINT " + BoundSql.quoted(link.name()) + " FOREIGN KEY";
                ShowCreateTable.full(connection, link.child().table())
                        .lines()
                        .map(line -> line.strip().replaceFirst(",$", ""))
                        .filter(line -> line.startsWith(start))
                        .forEach(clause -> keys.put(new Key(link.child().table(), link.name()), clause));
                for (End other : List.of(link.child(), link.parent())) {
                    if (ends.stream()
                            .noneMatch(known -> known.table().equals(other.table())
                                    && known.column().equalsIgnoreCase(other.column()))) {
                        ends.add(other);
                    }
                }
            }
        }
    }

    private static List<Link> links(Connection connection, End end) throws SQLException {
        String database = end.table().parts().get(0);
        String table = end.table().parts().get(1);
        return Sql.query(
                connection,
                LINKS,
                row -> new Link(
                        row.getString(1),
                        end(row.getString(2), row.getString(3), row.getString(4)),
                        end(row.getString(5), row.getString(6), row.getString(7))),
                database,
                table,
                end.column(),
                database,
                table,
                end.column());
    }

    private static End end(String database, String table, String column) {
        return new End(new TableName(List.of(database, table), IdentifierSyntax.MYSQL), column);
    }

    List<Column> columns() {
        return columns;
    }

    List<String> dropForeignKeysSql() {
        return keys.keySet().stream()
                .map(key -> "ALTER TABLE " + key.table().sql() + " DROP FOREIGN KEY " + BoundSql.quoted(key.name()))
                .toList();
    }

    /**
     * Returns the statements that restore the foreign keys. They don't check existing rows, because in a CDC replica a
     * child row may have arrived before its parent.
     */
    List<String> addForeignKeysSql() {
        List<String> statements = new ArrayList<>();
        keys.forEach(
                (key, clause) -> statements.add("ALTER TABLE " + key.table().sql() + " ADD " + clause));
        if (!statements.isEmpty()) {
            statements.add(0, "SET foreign_key_checks = 0");
            statements.add("SET foreign_key_checks = 1");
        }
        return statements;
    }
}
