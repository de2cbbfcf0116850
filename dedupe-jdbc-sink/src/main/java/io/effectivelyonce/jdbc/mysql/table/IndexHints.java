package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.mysql.MySqlTableDescription;
import io.effectivelyonce.mysql.MySqlTableDescription.Index;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the hint that makes a statement use the unique index of a key, however small the table is. */
final class IndexHints {
    private final Connection connection;
    private final MySqlTableCatalog catalog;

    /** The key is the table's name in SQL. */
    private final Map<String, List<Index>> indexes = new HashMap<>();

    IndexHints(Connection connection, MySqlTableCatalog catalog) {
        this.connection = connection;
        this.catalog = catalog;
    }

    /** Returns the SQL that follows the table's name, or an empty text if the optimizer may use no such index. */
    String of(TableDefinition table, List<String> key) throws SQLException {
        if (!indexes.containsKey(table.sql())) {
            indexes.put(table.sql(), new MySqlTableDescription(connection, catalog.nameOf(table)).indexes());
        }
        for (Index index : indexes.get(table.sql())) {
            if (index.unique()
                    && index.visible()
                    && index.parts().stream().noneMatch(MySqlTableDescription.IndexPart::prefix)
                    && MySqlTableCatalog.inAnyCase(index.columns()).equals(MySqlTableCatalog.inAnyCase(key))) {
                return " FORCE INDEX (" + BoundSql.quoted(index.name()) + ")";
            }
        }
        return "";
    }

    /** Discards the indexes, because the tables may have been altered. */
    void forget() {
        indexes.clear();
    }
}
