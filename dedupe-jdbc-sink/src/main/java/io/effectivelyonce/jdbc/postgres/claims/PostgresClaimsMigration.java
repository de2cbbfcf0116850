package io.effectivelyonce.jdbc.postgres.claims;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.jdbc.claims.ClaimsMigration;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.postgres.PostgresTableDescription.Identity;
import io.effectivelyonce.postgres.PostgresTableDescription.UniqueIndex;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Builds PostgreSQL's script for migrating a table of event ids. The script replaces the table in one transaction. */
final class PostgresClaimsMigration extends ClaimsMigration {

    PostgresClaimsMigration(ClaimsConfig config) {
        super(config);
    }

    @Override
    protected List<Column> columns(Connection connection) throws SQLException {
        PostgresTableDescription table =
                new PostgresTableDescription(connection, config.table().sql());
        List<List<String>> keys = table.uniqueIndexes().stream()
                .filter(index -> !index.partial())
                .map(UniqueIndex::columns)
                .toList();
        return table.columns().stream()
                .map(column -> new Column(
                        column.name(),
                        column.type().plain(),
                        keys.contains(List.of(column.name())) && !isSerial(column)))
                .toList();
    }

    private static boolean isSerial(PostgresTableDescription.Column column) {
        return column.identity() != Identity.NONE
                || (!column.defaultValue().isEmpty()
                        && column.type().builtInName().matches("int[48]"));
    }

    @Override
    protected Optional<String> uuidAsText(Column id) {
        return Optional.of("event_id::text").filter(text -> id.type().equals("uuid"));
    }

    @Override
    protected String consumerLiteral() {
        return "'" + config.consumer().replace("'", "''") + "'";
    }

    @Override
    protected String sql(Column id, String definition) {
        String ids = POSTGRES.quoted(id.name()) + "::text::" + config.type().columnType();
        List<String> old = old().parts();
        return "BEGIN; ALTER TABLE " + config.table().sql() + " RENAME TO "
                + POSTGRES.quoted(old.get(old.size() - 1)) + "; " + definition + "; "
                + copy(old(), config.table(), ids) + "; COMMIT";
    }
}
