package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.jdbc.claims.ClaimsColumn;
import io.effectivelyonce.jdbc.claims.ClaimsMigration;
import io.effectivelyonce.jdbc.config.ClaimsConfig;

/** PostgreSQL's SQL for altering or copying a table of event IDs. */
final class PostgresClaimsMigration extends ClaimsMigration {
    PostgresClaimsMigration(ClaimsConfig config) {
        super(config);
    }

    @Override
    protected String toExactText(ClaimsColumn column, int length) {
        return "ALTER " + quoted(column) + " TYPE "
                + (length == ClaimsColumn.ANY_LENGTH ? "text" : "varchar(" + length + ")");
    }

    @Override
    protected String allowNull(ClaimsColumn column) {
        return "ALTER " + quoted(column) + " DROP NOT NULL";
    }

    @Override
    protected String addConsumer(int length) {
        return "ADD consumer varchar(" + length + ") NOT NULL DEFAULT " + consumerLiteral();
    }

    @Override
    protected String addTime() {
        return "ADD processed_at timestamptz";
    }

    @Override
    protected String today() {
        return "(now() AT TIME ZONE 'UTC')::date";
    }

    @Override
    protected String asText(ClaimsColumn id) {
        return quoted(id) + "::text";
    }

    @Override
    protected String asUuid(ClaimsColumn id) {
        return quoted(id);
    }

    @Override
    protected String definition(ClaimsConfig other) {
        return new PostgresClaimsTable(other).definition();
    }
}
