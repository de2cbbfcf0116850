package io.effectivelyonce.source.mysql;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.source.table.Column;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * A column of an outbox in MySQL. Values are read as the server's text, because drivers and their options differ in how
 * they interpret temporal types and {@code tinyint(1)}.
 *
 * @param declared its type as SQL
 * @param virtual whether it is computed when it is read, in MariaDB possibly from the time
 * @param isSerial whether the database fills it with increasing numbers
 * @param isSetByDatabase whether a default or a trigger may set its value
 */
record MySqlColumn(
        String name,
        String declared,
        MySqlTypeFamily type,
        boolean nullable,
        boolean inKey,
        boolean isSerial,
        boolean isSetByDatabase,
        boolean virtual)
        implements Column {
    private static final LocalDateTime EPOCH = LocalDate.EPOCH.atStartOfDay();

    @Override
    public String sql() {
        return IdentifierSyntax.MYSQL.quoted(name);
    }

    @Override
    public boolean isTimestamp() {
        return isInstant() || declared.startsWith("datetime");
    }

    @Override
    public boolean isInstant() {
        return type == MySqlTypeFamily.TIMESTAMP;
    }

    @Override
    public boolean isBoolean() {
        return type == MySqlTypeFamily.BIT || declared.startsWith("tinyint");
    }

    @Override
    public Schema schema() {
        return (nullable ? type.schema().optional() : type.schema()).build();
    }

    @Override
    public String isUnpublished() {
        if (isBoolean()) {
            return nullable ? "(%1$s = 0 OR %1$s IS NULL)".formatted(sql()) : sql() + " = 0";
        }
        return sql() + " IS NULL";
    }

    @Override
    public String publishingAssignment() {
        return sql() + (isBoolean() ? " = 1" : " = now(6)");
    }

    @Override
    public String isDue() {
        return "(" + (nullable ? sql() + " IS NULL OR " : "") + sql() + " <= now(6))";
    }

    /** The condition is only shown in advice. Its zone is an example, which the user replaces. */
    @Override
    public String isDueInLocalTime() {
        return "(" + (nullable ? sql() + " IS NULL OR " : "") + sql()
                + " <= convert_tz(now(6), '+00:00', 'Europe/Berlin'))";
    }

    @Override
    public String ageMs() {
        return "timestampdiff(MICROSECOND, " + sql() + ", now(6)) / 1000";
    }

    /** The column as a part of an index, which takes only the beginning of a long text. */
    String indexed() {
        return sql() + (declared.matches("\\w*(text|blob).*|varchar\\(([3-9]\\d\\d|\\d{4,})\\).*") ? "(191)" : "");
    }

    @Override
    public String selectedAsKey() {
        return selected();
    }

    @Override
    public String keyParameter() {
        return "?";
    }

    @Override
    public Optional<String> keyTextOf(String shown) {
        return switch (type) {
            case BYTES -> Column.digitsOf(shown);
            case INT8, INT16, INT32, INT64, DECIMAL -> Optional.of(shown).filter(n -> n.matches("-?\\d{1,65}"));
            default -> Optional.of(shown);
        };
    }

    @Override
    public String selected() {
        return switch (type) {
            case TEXT, JSON, BYTES -> sql();
            case BIT -> sql() + " + 0";
            case FLOAT -> sql() + " * 1e0"; // the text of a float has only six digits
            default -> "cast(" + sql() + " AS char)";
        };
    }

    /** Whether the text of a value finds its row again. */
    boolean isExact() {
        return !declared.matches("(float|double|bit).*");
    }

    @Override
    public String keyText(ResultSet row, int index) throws SQLException {
        return type == MySqlTypeFamily.BYTES ? HexFormat.of().formatHex(row.getBytes(index)) : row.getString(index);
    }

    /**
     * Numbers are not bound as text, which the server may compare as doubles: a neighbouring row would be set as
     * published too.
     */
    @Override
    public Object keyArgument(String text) {
        return switch (type) {
            case BYTES -> HexFormat.of().parseHex(text);
            case INT8, INT16, INT32, INT64, DECIMAL -> new BigDecimal(text);
            default -> text;
        };
    }

    @Override
    public Object read(ResultSet row, int index) throws SQLException {
        if (type == MySqlTypeFamily.BYTES) {
            byte[] bytes = row.getBytes(index);
            return bytes == null ? null : ByteBuffer.wrap(bytes);
        }
        String text = row.getString(index);
        try {
            return text == null ? null : parse(text);
        } catch (DateTimeParseException e) {
            // a date with zeros, for which Debezium has these values
            return nullable ? null : parse(type == MySqlTypeFamily.DATE ? "1970-01-01" : "1970-01-01 00:00:00");
        }
    }

    private Object parse(String text) {
        return switch (type) {
            case BIT -> !text.equals("0");
            case INT8 -> Byte.valueOf(text);
            case INT16 -> Short.valueOf(text);
            case INT32 -> Integer.valueOf(text);
            case INT64 -> int64(text);
            case FLOAT -> Float.valueOf(text);
            case DOUBLE -> Double.valueOf(text);
            case JSON -> compact(text);
            case DATE -> (int) LocalDate.parse(text).toEpochDay();
            case DATETIME_MILLIS -> ChronoUnit.MILLIS.between(EPOCH, time(text));
            case DATETIME_MICROS -> ChronoUnit.MICROS.between(EPOCH, time(text));
            case TIMESTAMP -> time(text).toLocalDate() + "T" + text.substring(text.indexOf(' ') + 1) + "Z";
            default -> text;
        };
    }

    private Long int64(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            throw new ConnectException("An unpublished row has a number above " + Long.MAX_VALUE + " in column " + name
                    + ", which Connect's int64 can't hold. Make the column decimal(20), which is published as"
                    + " text; then restart the task");
        }
    }

    private static LocalDateTime time(String text) {
        return LocalDateTime.parse(text.replace(' ', 'T'));
    }

    /**
     * Removes the spaces that the server puts between tokens, since the text that Debezium makes of the binary log has
     * none.
     */
    private static String compact(String json) {
        StringBuilder result = new StringBuilder(json.length());
        boolean inString = false;
        boolean escaped = false;
        for (int i = 0; i < json.length(); i++) {
            char next = json.charAt(i);
            inString ^= next == '"' && !escaped;
            escaped = next == '\\' && !escaped;
            if (inString || next != ' ') {
                result.append(next);
            }
        }
        return result.toString();
    }
}
