package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.MySqlLiterals;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.claims.ClaimsMigration;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.mysql.MySqlTableDescription;
import io.effectivelyonce.mysql.MySqlTableDescription.Index;
import io.effectivelyonce.sink.event.EventIdType;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Builds MySQL's script for migrating a table of event ids. MySQL commits each DDL statement, so the new table gets its
 * final name only when it has all claims.
 */
final class MySqlClaimsMigration extends ClaimsMigration {

    MySqlClaimsMigration(ClaimsConfig config) {
        super(config);
    }

    @Override
    protected List<Column> columns(Connection connection) throws SQLException {
        MySqlTableDescription table = new MySqlTableDescription(connection, config.table());
        List<List<String>> keys = table.indexes().stream()
                .filter(Index::unique)
                .map(Index::columns)
                .toList();
        return table.columns().stream()
                .map(column -> new Column(
                        column.name(),
                        column.declared(),
                        keys.contains(List.of(column.name())) && !column.isAutoIncrement()))
                .toList();
    }

    @Override
    protected Optional<String> uuidAsText(Column id) {
        return Optional.of(
                        "lower(insert(insert(insert(insert(hex(event_id), 21, 0, '-'), 17, 0, '-'), 13, 0, '-'), 9, 0, '-'))")
                .filter(text -> id.type().equals("binary(16)"));
    }

    @Override
    protected String consumerLiteral() {
        return MySqlLiterals.of(config.consumer());
    }

    @Override
    protected String sql(Column id, String definition) {
        String table = config.table().sql();
        TableName filled = config.table().with("_new");
        String column = IdentifierSyntax.MYSQL.quoted(id.name());
        String ids = config.type() == EventIdType.UUID && !id.type().endsWith("binary(16)")
                ? "unhex(replace(" + column + ", '-', ''))"
                : "convert(" + column + " USING " + (id.type().contains("binary") ? "binary" : "utf8mb4") + ")";
        return definition.replace(table + " (", filled.sql() + " (") + "; "
                + copy(config.table(), filled, ids)
                + "; RENAME TABLE " + table + " TO " + old().sql() + ", " + filled.sql() + " TO " + table;
    }
}
