package io.effectivelyonce.source.postgres;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;
import static io.effectivelyonce.source.table.Column.named;

import io.effectivelyonce.source.table.Column;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.SignStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/**
 * A column of the outbox, read with the schema and value that Debezium produces for it by default. Types that aren't
 * listed here are read as strings.
 *
 * @param type the catalog's name of its type, or of a domain's base type
 * @param declared its type as SQL
 * @param modifier the digits of a timestamp's fraction; -1 if not declared
 * @param inKey whether it is part of the primary key
 */
record PostgresColumn(
        String name,
        String type,
        String declared,
        int modifier,
        boolean nullable,
        boolean inKey,
        boolean isSerial,
        boolean isSetByDatabase)
        implements Column {
    /** The server's text of a date or a timestamp. The driver's own parser fails for a leap day before the year 1. */
    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendValue(ChronoField.YEAR_OF_ERA, 4, 7, SignStyle.NOT_NEGATIVE)
            .appendPattern("-MM-dd[ HH:mm:ss]")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 6, true)
            .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
            .optionalStart()
            .appendText(ChronoField.ERA, Map.of(0L, " BC"))
            .toFormatter(Locale.ROOT);

    @Override
    public String sql() {
        return POSTGRES.quoted(name);
    }

    @Override
    public boolean isTimestamp() {
        return type.equals("timestamp") || isInstant();
    }

    @Override
    public boolean isInstant() {
        return type.equals("timestamptz");
    }

    @Override
    public boolean isBoolean() {
        return type.equals("bool");
    }

    @Override
    public boolean isLargeObject() {
        return type.equals("oid");
    }

    @Override
    public String selectedAsKey() {
        return sql() + "::text";
    }

    @Override
    public String keyText(ResultSet row, int index) throws SQLException {
        return row.getString(index);
    }

    /** A cast to the declared type would cut a longer text to its length. */
    @Override
    public String keyParameter() {
        return "?::text::" + (type.equals("bpchar") || type.equals("varchar") ? type : declared);
    }

    /**
     * A column with fewer than six digits rounds the last timestamp up to a time that the server doesn't accept as
     * input. The cast to the declared type repeats that rounding.
     */
    @Override
    public String keyArgument(String text) {
        boolean hasTimestamps = isTimestamp() || type.startsWith("_timestamp");
        return hasTimestamps ? text.replace("294277-01-01 00:00:00", "294276-12-31 23:59:59.999999") : text;
    }

    @Override
    public Optional<String> keyTextOf(String shown) {
        return switch (type) {
            case "uuid" -> Column.digitsOf(shown).filter(digits -> digits.length() == 32);
            case "bytea" -> Column.digitsOf(shown).map(digits -> "\\x" + digits);
            case "int2" -> wholeNumber(shown, Short.SIZE);
            case "int4" -> wholeNumber(shown, Integer.SIZE);
            case "int8" -> wholeNumber(shown, Long.SIZE);
            case "numeric" -> wholeNumber(shown, Integer.MAX_VALUE);
            default -> Optional.of(shown);
        };
    }

    private static Optional<String> wholeNumber(String text, int bits) {
        return Optional.of(text).filter(n -> n.matches("-?\\d{1,65}") && new BigInteger(n).bitLength() < bits);
    }

    @Override
    public String isUnpublished() {
        if (isBoolean()) {
            return nullable ? sql() + " IS NOT TRUE" : "NOT " + sql();
        }
        return sql() + " IS NULL";
    }

    @Override
    public String publishingAssignment() {
        return sql() + (isBoolean() ? " = true" : " = now()");
    }

    @Override
    public String isDue() {
        return "(" + dueTime() + " <= now())";
    }

    @Override
    public String isDueInLocalTime() {
        return dueTime() + " <= now() AT TIME ZONE 'Europe/Berlin'";
    }

    /** An index can answer a comparison of this expression, but no condition with OR. */
    String dueTime() {
        return nullable ? "coalesce(" + sql() + ", '-infinity')" : sql();
    }

    @Override
    public String ageMs() {
        return "1000 * (date_part('epoch', now()) - date_part('epoch', " + sql() + "))";
    }

    @Override
    public String selected() {
        if (isInstant()) {
            String fraction = modifier == 0 ? "" : ".FF" + (modifier < 0 ? 6 : modifier);
            return "coalesce(to_char(%1$s, 'YYYY-MM-DD\"T\"HH24:MI:SS%2$s\"Z\"'), %1$s::text)"
                    .formatted(sql(), fraction);
        }
        return switch (type) {
            case "bpchar" -> sql(); // A cast would remove the padding.
            case "date", "timestamp" -> sql() + "::text";
            default -> schema().type() == Schema.Type.STRING ? sql() + "::text" : sql();
        };
    }

    /** An expression for the size of the selected value. */
    String bytesOf(String selected) {
        return switch (schema().type()) {
            case STRING, BYTES -> "coalesce(octet_length(" + selected + "), 0)::bigint";
            default -> "8";
        };
    }

    @Override
    public Schema schema() {
        SchemaBuilder schema = switch (type) {
            case "bool" -> SchemaBuilder.bool();
            case "int2" -> SchemaBuilder.int16();
            case "int4" -> SchemaBuilder.int32();
            case "int8", "oid" -> SchemaBuilder.int64();
            case "float4" -> SchemaBuilder.float32();
            case "float8" -> SchemaBuilder.float64();
            case "bytea" -> SchemaBuilder.bytes();
            case "uuid" -> named(SchemaBuilder.string(), "data.Uuid");
            case "json", "jsonb" -> named(SchemaBuilder.string(), "data.Json");
            case "date" -> named(SchemaBuilder.int32(), "time.Date");
            case "timestamptz" -> named(SchemaBuilder.string(), "time.ZonedTimestamp");
            case "timestamp" -> named(SchemaBuilder.int64(), hasMillis() ? "time.Timestamp" : "time.MicroTimestamp");
            default -> SchemaBuilder.string();
        };
        return (nullable ? schema.optional() : schema).build();
    }

    private boolean hasMillis() {
        return modifier >= 0 && modifier <= 3;
    }

    @Override
    public Object read(ResultSet row, int index) throws SQLException {
        Object value = row.getObject(index);
        if (value == null) {
            return null;
        }
        return switch (type) {
            case "int2" -> row.getShort(index);
            case "bytea" -> ByteBuffer.wrap((byte[]) value);
            case "date" -> days(time((String) value).toLocalDate());
            case "timestamp" -> sinceEpoch(time((String) value));
            default -> value;
        };
    }

    private static LocalDateTime time(String text) {
        return switch (text) {
            case "infinity" -> LocalDateTime.MAX;
            case "-infinity" -> LocalDateTime.MIN;
            default -> LocalDateTime.parse(text, TIME);
        };
    }

    /** Infinity becomes the extreme number, as for timestamps. */
    private static int days(LocalDate date) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, date.toEpochDay()));
    }

    /** Infinity becomes the extreme number. So do the last 30 years of the type, whose microseconds exceed 64 bits. */
    private long sinceEpoch(LocalDateTime time) {
        try {
            return (hasMillis() ? ChronoUnit.MILLIS : ChronoUnit.MICROS).between(LocalDate.EPOCH.atStartOfDay(), time);
        } catch (ArithmeticException e) {
            return time.getYear() > 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
        }
    }
}
