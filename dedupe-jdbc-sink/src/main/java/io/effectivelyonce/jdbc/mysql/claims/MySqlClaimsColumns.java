package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.jdbc.claims.ClaimsColumn;
import io.effectivelyonce.jdbc.claims.ClaimsColumn.Kind;
import io.effectivelyonce.mysql.MySqlTableDescription.Column;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Classifies the column types and collations of MySQL and MariaDB by how they store claims. */
final class MySqlClaimsColumns {
    private static final Pattern LENGTH = Pattern.compile("(?:char|varchar|varbinary)\\((\\d+)\\).*");

    private MySqlClaimsColumns() {}

    static ClaimsColumn of(Column column) {
        Matcher length = LENGTH.matcher(column.declared());
        // MariaDB shows a quote in a default twice.
        Optional<String> defaultValue = column.defaultValue().map(text -> text.replace("''", "'"));
        return new ClaimsColumn(
                column.name().toLowerCase(Locale.ROOT),
                column.declared() + (column.collation().isEmpty() ? "" : " COLLATE " + column.collation()),
                kind(column),
                length.matches() ? Integer.parseInt(length.group(1)) : ClaimsColumn.ANY_LENGTH,
                column.notNull() && !column.isGenerated(),
                defaultValue,
                column.isAutoIncrement() || defaultValue.orElse("").contains("uuid()"));
    }

    private static Kind kind(Column column) {
        String type = column.declared();
        if (type.matches("uuid|(var)?binary\\(16\\)")) {
            return Kind.UUID;
        }
        return switch (type.replaceFirst("[( ].*", "")) {
            case "varbinary" -> Kind.BYTES;
            case "varchar" -> ofCollation(column.collation());
            case "char" -> Kind.INEXACT_TEXT;
            case "bigint" -> type.contains("unsigned") ? Kind.CONVERTIBLE : Kind.BIGINT;
            case "int", "tinytext", "text", "mediumtext", "longtext" -> Kind.CONVERTIBLE;
            case "datetime", "timestamp" -> Kind.TIMESTAMP;
            case "date" -> Kind.DATE;
            default -> Kind.OTHER;
        };
    }

    /** Other collations ignore case, accents or control characters, or belong to a set that lacks some characters. */
    private static Kind ofCollation(String collation) {
        return switch (collation) {
            case "utf8mb4_0900_bin", "utf8mb4_nopad_bin" -> Kind.TEXT;
            case "utf8mb4_bin" -> Kind.TEXT_IGNORING_TRAILING_SPACES;
            default -> Kind.INEXACT_TEXT;
        };
    }
}
