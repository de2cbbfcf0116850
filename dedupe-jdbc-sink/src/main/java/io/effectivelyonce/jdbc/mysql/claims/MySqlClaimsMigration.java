package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.MySqlLiterals;
import io.effectivelyonce.jdbc.claims.ClaimsColumn;
import io.effectivelyonce.jdbc.claims.ClaimsColumn.Kind;
import io.effectivelyonce.jdbc.claims.ClaimsMigration;
import io.effectivelyonce.jdbc.config.ClaimsConfig;

/** The SQL of MySQL and MariaDB for altering or copying a table of event IDs. */
final class MySqlClaimsMigration extends ClaimsMigration {
    private final String exactCollation;

    MySqlClaimsMigration(ClaimsConfig config, String exactCollation) {
        super(config);
        this.exactCollation = exactCollation;
    }

    /** MODIFY replaces the column's whole definition, so the clause repeats what is to stay. */
    @Override
    protected String toExactText(ClaimsColumn column, int length) {
        return "MODIFY " + quoted(column) + " " + varchar(length) + (column.notNull() ? " NOT NULL" : "")
                + column.defaultValue()
                        .map(text -> " DEFAULT " + MySqlLiterals.of(text))
                        .orElse("");
    }

    private String varchar(int length) {
        return "varchar(" + length + ") CHARACTER SET utf8mb4 COLLATE " + exactCollation;
    }

    @Override
    protected String allowNull(ClaimsColumn column) {
        return "MODIFY " + quoted(column) + " " + column.declared() + " NULL";
    }

    @Override
    protected String addConsumer(int length) {
        return "ADD consumer " + varchar(length) + " NOT NULL DEFAULT " + consumerLiteral();
    }

    @Override
    protected String addTime() {
        return "ADD processed_at datetime(6)";
    }

    @Override
    protected String today() {
        return "utc_date()";
    }

    @Override
    protected String asText(ClaimsColumn id) {
        if (id.kind() == Kind.UUID) {
            return "lower(insert(insert(insert(insert(hex(" + asUuid(id)
                    + "), 21, 0, '-'), 17, 0, '-'), 13, 0, '-'), 9, 0, '-'))";
        }
        return id.kind() == Kind.BYTES ? quoted(id) : "cast(convert(" + quoted(id) + " USING utf8mb4) AS binary)";
    }

    /** The cast returns the 16 bytes of MariaDB's type {@code uuid} too. */
    @Override
    protected String asUuid(ClaimsColumn id) {
        return "cast(" + quoted(id) + " AS binary)";
    }

    @Override
    protected String definition(ClaimsConfig other) {
        return new MySqlClaimsTable(other).definition();
    }
}
