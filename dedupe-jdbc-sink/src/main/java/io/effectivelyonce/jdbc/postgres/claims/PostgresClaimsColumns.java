package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.jdbc.claims.ClaimsColumn;
import io.effectivelyonce.jdbc.claims.ClaimsColumn.Kind;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.postgres.PostgresTableDescription.Column;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Classifies PostgreSQL's column types by how they store claims. */
final class PostgresClaimsColumns {
    private static final Pattern TEXT_LITERAL = Pattern.compile("(?s)'(.*)'::(?:text|character varying)");
    private static final Pattern NEW_VALUE =
            Pattern.compile("(nextval|gen_random_uuid|uuid_generate_v[147]|uuidv[47])\\(");

    /** The catalog adds the size of a value's header to the length of a text type. */
    private static final int HEADER = 4;

    private PostgresClaimsColumns() {}

    static ClaimsColumn of(Column column) {
        PostgresTableDescription.Type type = column.type();
        boolean limited = type.name().matches("varchar|bpchar") && type.modifier() >= 0;
        return new ClaimsColumn(
                column.name(),
                type.declared(),
                kind(type),
                limited ? type.modifier() - HEADER : ClaimsColumn.ANY_LENGTH,
                column.notNull() || column.domainNotNull(),
                defaultValue(column.effectiveDefault()),
                NEW_VALUE.matcher(column.effectiveDefault()).find());
    }

    private static Optional<String> defaultValue(String sql) {
        if (sql.isEmpty() || sql.startsWith("NULL::")) {
            return Optional.empty();
        }
        Matcher literal = TEXT_LITERAL.matcher(sql);
        return Optional.of(literal.matches() ? literal.group(1).replace("''", "'") : sql);
    }

    /** A domain counts as another type, because its constraints may reject a claim. */
    private static Kind kind(PostgresTableDescription.Type type) {
        return switch (type.builtInName()) {
            case "uuid" -> Kind.UUID;
            case "text", "varchar" -> Kind.TEXT;
            case "bpchar" -> Kind.INEXACT_TEXT;
            case "int8" -> Kind.BIGINT;
            case "timestamptz", "timestamp" -> Kind.TIMESTAMP;
            case "date" -> Kind.DATE;
            default -> type.name().matches("int4|numeric|uuid|text|varchar|citext") ? Kind.CONVERTIBLE : Kind.OTHER;
        };
    }
}
