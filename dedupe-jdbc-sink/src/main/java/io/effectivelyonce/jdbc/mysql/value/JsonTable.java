package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.jdbc.encoding.JsonEncoder;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sends rows of values to a query as one JSON document, which the server reads as the table {@code k}. That costs far
 * less than an expression for each value. Each value travels as text, so that no digit is lost.
 */
public final class JsonTable {
    private JsonTable() {}

    /**
     * Returns the SQL for the table, whose parameter takes the {@link #document}. The column {@code k.n} has the number
     * of each row, counted from 1.
     */
    public static String sql(int columns) {
        return IntStream.range(0, columns)
                .mapToObj(i -> ", c" + i + " longtext CHARACTER SET utf8mb4 PATH '$[" + i + "]' ERROR ON ERROR")
                .collect(Collectors.joining("", "JSON_TABLE(?, '$[*]' COLUMNS (n FOR ORDINALITY", ")) AS k"));
    }

    /** Returns one row as JSON. Its values are those of {@link MySqlType#parameter}, and none is null. */
    public static String row(List<?> values) {
        return JsonEncoder.of(null, values.stream().map(JsonTable::text).toList());
    }

    private static String text(Object value) {
        if (value instanceof byte[] bytes) {
            return HexFormat.of().formatHex(bytes);
        }
        return value instanceof BigDecimal number ? number.toPlainString() : value.toString();
    }

    public static String document(List<String> rows) {
        return "[" + String.join(",", rows) + "]";
    }

    /** Returns the SQL for the value of a column, in a form that can be looked up in an index on this type. */
    public static String value(int column, MySqlType type) {
        String text = "k.c" + column;
        return switch (type.family()) {
            case INTEGER -> "CAST(" + text + " AS decimal(20))";
            case DECIMAL -> "CAST(" + text + " AS decimal(65, " + Math.max(0, type.scale()) + "))";
            case FLOAT -> "CAST(" + text + " AS double)";
            case DATE -> "CAST(" + text + " AS date)";
            case DATETIME -> "CAST(" + text + " AS datetime(6))";
            case TIME -> "CAST(" + text + " AS time(6))";
            case BYTES, GEOMETRY -> "UNHEX(" + text + ")";
            case TEXT, OTHER -> type.collation().isEmpty() ? text : inCollation(text, type);
        };
    }

    static String inCollation(String text, MySqlType type) {
        return "CONVERT(" + text + " USING " + type.charset() + ") COLLATE " + type.collation();
    }
}
