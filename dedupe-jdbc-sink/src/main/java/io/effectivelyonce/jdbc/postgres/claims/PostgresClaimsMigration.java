package io.effectivelyonce.jdbc.postgres.claims;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.claims.ClaimsMigration;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Replaces the table in one transaction. */
final class PostgresClaimsMigration extends ClaimsMigration {
    private static final String COLUMNS = """
            SELECT attname, format_type(atttypid, NULL), EXISTS (SELECT FROM pg_index
                WHERE indrelid = attrelid AND indisunique AND indnkeyatts = 1 AND indkey[0] = attnum AND indpred IS NULL)
                AND NOT (attidentity <> '' OR (atthasdef AND atttypid IN ('int4'::regtype, 'int8'::regtype)))
            FROM pg_attribute WHERE attrelid = to_regclass(?) AND attnum > 0 AND NOT attisdropped""";

    PostgresClaimsMigration(ClaimsConfig config) {
        super(config);
    }

    @Override
    protected List<Column> columns(Connection connection) throws SQLException {
        return Sql.query(connection, COLUMNS, COLUMN, config.table().sql());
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
