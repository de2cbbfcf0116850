package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.verify.SqlTable.Column;
import io.effectivelyonce.database.IdentifierSyntax;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Builds the SQL for individual columns of a {@link SqlTable}, whose alias is {@code t}. {@link #asText} reads a value
 * as text, and {@link #argument} turns that text back into a parameter. For example, MySQL's {@code BIT} value 11111111
 * is read as "FF", and is found again with the number 255.
 */
final class ColumnSql {
    /** The type of a computed column, whose name is its SQL. */
    private static final String COMPUTED = "(computed)";

    private static final String ENUM = "ENUM";

    /** The type of PostgreSQL's {@code xmin}. It is always small, although its kind {@code OTHER} may be large. */
    private static final String TRANSACTION_ID = "xid";

    private final IdentifierSyntax syntax;
    private final boolean postgres;

    ColumnSql(IdentifierSyntax syntax) {
        this.syntax = syntax;
        this.postgres = syntax == IdentifierSyntax.POSTGRES;
    }

    String sql(Column column) {
        return sql("t.", column);
    }

    /**
     * Returns the SQL for a column. A {@code timetz} is converted to UTC as Debezium does, because PostgreSQL treats
     * the same time in two zones as unequal. The CASE leaves 24:00 alone, which the conversion would turn into 00:00.
     */
    private String sql(String qualifier, Column column) {
        String quoted = qualifier + syntax.quoted(column.name());
        return column.type().equals("timetz")
                ? "(CASE %1$s WHEN '24:00+00' THEN %1$s ELSE %1$s AT TIME ZONE 'UTC' END)::time".formatted(quoted)
                : quoted;
    }

    /** Returns the SQL that reads a column as text. */
    String asText(Column column) {
        if (column.type().equals(COMPUTED)) {
            return column.name();
        }
        return postgres ? asTextInPostgres(column.kind(), sql(column)) : asTextInMySql(column.kind(), sql(column));
    }

    /** Converts a string that {@link #asText} has read into the argument with which the server finds that value. */
    Object argument(Column column, String text) {
        if (column.kind() == ValueKind.BYTES) {
            return HexFormat.of().parseHex(text);
        }
        return postgres ? text : argumentInMySql(column, text);
    }

    private static String asTextInPostgres(ValueKind kind, String value) {
        return switch (kind) {
            case BYTES -> "encode(" + value + ", 'hex')";
            case PADDED -> "bpcharout(" + value + ")::text"; // a plain cast would lose the padding
            default -> value + "::text";
        };
    }

    private static String asTextInMySql(ValueKind kind, String value) {
        return switch (kind) {
            case BYTES, OTHER -> "HEX(" + value + ")";
            case PADDED -> value;
            case FLOAT -> "CAST(" + value + " + 0e0 AS CHAR)"; // a plain cast would lose digits
            default -> "CAST(" + value + " AS CHAR)";
        };
    }

    private static Object argumentInMySql(Column column, String text) {
        if (column.type().equals("BIT")) {
            return new BigDecimal(new BigInteger(text, 16)); // its kind is OTHER, so it was read with HEX
        }
        return switch (column.kind()) {
            case NUMBER -> new BigDecimal(text);
            case TIMESTAMP -> text.replace('T', ' ').replace("Z", "");
            default -> column.kind().unpadded(text);
        };
    }

    /** MySQL sorts an enum or a set by its number, but compares it with a string by its label. */
    boolean isSortedByNumber(Column column) {
        return !postgres && (column.type().equals(ENUM) || column.type().equals(SqlTable.SET));
    }

    /** Returns the value by which {@code ORDER BY} sorts a column. */
    Column sortedValue(Column column) {
        return isSortedByNumber(column)
                ? new Column("CAST(" + sql(column) + " AS UNSIGNED)", ValueKind.NUMBER, COMPUTED)
                : column;
    }

    /** Returns a column with the bytes of a row's values, or empty if all their types are small. */
    Optional<Column> sizeOf(List<Column> wanted) {
        String sum = wanted.stream()
                .filter(column -> column.kind().mayBeLarge() && !column.type().equals(TRANSACTION_ID))
                .map(column -> "coalesce(octet_length(" + asText(column) + "), 0)")
                .collect(Collectors.joining(" + "));
        return sum.isEmpty() ? Optional.empty() : Optional.of(new Column(sum, ValueKind.NUMBER, COMPUTED));
    }

    /** Returns the condition of a printed {@code DELETE}. It uses no alias, because MariaDB allows none there. */
    String condition(Column column, String value) {
        String sql = sql("", column);
        if (value == null) {
            return sql + " IS NULL";
        }
        String literal = SqlLiterals.of(argument(column, value), syntax);
        Optional<Instant> time = ValueKind.instant(value);
        if (postgres || !column.type().equals("TIMESTAMP") || time.isEmpty()) {
            return sql + " = " + literal;
        }
        // MySQL reads a literal in the session's time zone, so UNIX_TIMESTAMP makes the exact comparison. The range
        // only lets MySQL use the key's index.
        BigDecimal seconds = BigDecimal.valueOf(ChronoUnit.MICROS.between(Instant.EPOCH, time.get()), /* scale= */ 6);
        return "%1$s BETWEEN %2$s - INTERVAL 1 DAY AND %2$s + INTERVAL 1 DAY AND UNIX_TIMESTAMP(%1$s) = %3$s"
                .formatted(sql, literal, seconds.toPlainString());
    }
}
