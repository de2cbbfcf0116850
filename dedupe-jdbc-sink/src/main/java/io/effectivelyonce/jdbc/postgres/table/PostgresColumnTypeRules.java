package io.effectivelyonce.jdbc.postgres.table;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.core.data.Decimals;
import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.core.data.TimeValues;
import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.postgres.encoding.ValueEncoder;
import io.effectivelyonce.jdbc.table.ColumnTypeRules;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;

/**
 * Chooses, checks and widens column types on PostgreSQL.
 *
 * <p>Two kinds of type name are used here. A <em>field's</em> type is the SQL name that {@link ColumnTypeMapper}
 * chooses for it, such as {@code integer} or {@code integer[]}. A <em>column's</em> type is the catalog's name, such as
 * {@code int4} or {@code _int4}. A column's modifier encodes its length or precision, and is negative if it has none.
 */
final class PostgresColumnTypeRules implements ColumnTypeRules {
    private static final int MAX_NAME_LENGTH = 63;
    private static final Set<String> SYSTEM_COLUMNS = Set.of("ctid", "xmin", "xmax", "cmin", "cmax", "tableoid");

    private static final Set<String> NUMERIC_FIELD_TYPES =
            Set.of("smallint", "integer", "bigint", "numeric", "real", "double precision");
    private static final Map<String, Integer> BITS_OF_INTEGER_COLUMNS = Map.of("int2", 16, "int4", 32, "int8", 64);
    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,999})(\\.\\d{1,999})?");
    private static final Pattern NOT_FINITE = Pattern.compile("NaN|NAN|-?Infinity|(POSI|NEGA)TIVE_INFINITY");

    /** Matches the types that only lack length or digits if a value doesn't fit. An array's type has an underscore. */
    private static final Pattern LIMITED_COLUMN_TYPE =
            Pattern.compile("(_?)(varchar|bpchar|time|timetz|timestamp|timestamptz)");

    /** Matches the fraction of a second up to microseconds, without trailing zeros. */
    private static final Pattern FRACTION = Pattern.compile("\\.(\\d{0,5}[1-9])");

    /**
     * For each numeric type of field, the column types that can be changed to it without loss. Any other column is
     * widened to {@code numeric}, so that its rows keep their values.
     */
    private static final Map<String, Set<String>> LOSSLESS_WIDENINGS = Map.of(
            "integer",
            Set.of("int2"),
            "bigint",
            Set.of("int2", "int4"),
            "double precision",
            Set.of("int2", "int4", "float4"));

    /**
     * For each of these column types, the pattern of the strings that PostgreSQL returns exactly as they were written.
     */
    private static final Map<String, Pattern> CANONICAL = Map.of(
            "bool", Pattern.compile("true|false"),
            "date", Pattern.compile("\\d{4}-\\d\\d-\\d\\d"),
            "uuid", Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"));

    /**
     * For each type of field, the column types that may change its values. The sink only warns of these, and doesn't
     * check each value.
     */
    private static final Map<String, Set<String>> VALUE_CHANGING_COLUMNS = Map.of(
            "text", Set.of("timestamp", "timestamptz", "time", "timetz", "interval", "jsonb", "bytea"),
            "timestamptz", Set.of("timestamp", "time", "timetz"),
            "timestamp", Set.of("time", "timetz"),
            "timetz", Set.of("time"),
            "interval", Set.of("time", "timetz"));

    /**
     * PostgreSQL adds this number to the length or precision when it stores the type modifier of a string or a number.
     */
    private static final int MODIFIER_OFFSET = 4;

    @Override
    public String typeOf(Schema field) {
        return ColumnTypeMapper.of(field);
    }

    @Override
    public boolean holdsVersions(ColumnType type) {
        return type.name().equals("int4") || type.name().equals("int8");
    }

    @Override
    public boolean holdsBooleans(ColumnType type) {
        return type.name().equals("bool");
    }

    /** The server silently truncates a longer name, so the column would be missing again for the next record. */
    @Override
    public Optional<String> nameProblem(String column) {
        if (column.isEmpty() || column.indexOf(0) >= 0 || !Surrogates.arePaired(column)) {
            return Optional.of(
                    "PostgreSQL can't have a column whose name is empty, or contains U+0000 or half of a surrogate pair");
        }
        return column.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_LENGTH || SYSTEM_COLUMNS.contains(column)
                ? Optional.of("PostgreSQL can't have a column named " + POSTGRES.quoted(column) + ": names have up to "
                        + MAX_NAME_LENGTH + " bytes, and some are reserved")
                : Optional.empty();
    }

    /**
     * Returns the type to which the column must be widened for this value, or empty if it may stay. Looks at the value
     * and not only at its schema, because the target table may have narrower types on purpose, and a source may send
     * numbers as text.
     */
    @Override
    public Optional<String> neededType(SelectedValue value, ColumnShape column) {
        if (column.type().name().equals("time") && !column.generated() && isOutsideOfADay(value)) {
            return Optional.of("interval");
        }
        if (value.schema() == null
                || column.generated()
                || isWideEnough((PostgresType) column.type(), column.modifier(), value.schema(), value.value())) {
            return Optional.empty();
        }
        Matcher limited = LIMITED_COLUMN_TYPE.matcher(column.type().name());
        if (limited.matches()) {
            // The column only loses its limit. The field's type could give the stored values another meaning, as a time
            // zone does.
            boolean isArray = !limited.group(1).isEmpty();
            String elementType = limited.group(2);
            String unlimited = elementType.endsWith("char") ? "text" : elementType;
            return Optional.of(isArray ? unlimited + "[]" : unlimited);
        }
        String fieldType = ColumnTypeMapper.of(value.schema());
        String element = fieldType.replace("[]", "");
        boolean keepsStoredValues = !NUMERIC_FIELD_TYPES.contains(element)
                || LOSSLESS_WIDENINGS
                        .getOrDefault(element, Set.of())
                        .contains(column.type().name().replace("_", ""));
        return Optional.of(keepsStoredValues ? fieldType : fieldType.replace(element, "numeric"));
    }

    /** A TIME value from a MySQL source may be negative or longer than a day. */
    private static boolean isOutsideOfADay(SelectedValue value) {
        if (!(value.value() instanceof Number count) || LogicalType.of(value.schema()) != LogicalType.TIME) {
            return false;
        }
        return count.longValue() < 0
                || count.longValue() > TimeValues.unit(value.schema()).convert(Duration.ofDays(1));
    }

    @Override
    public boolean converts(Schema field, ColumnShape column) {
        // Connect's Timestamp type is exempt, because it doesn't indicate whether the source column has a time zone.
        return !Timestamp.LOGICAL_NAME.equals(field.name())
                && VALUE_CHANGING_COLUMNS
                        .getOrDefault(ColumnTypeMapper.of(field), Set.of())
                        .contains(column.type().name());
    }

    /**
     * Returns false if a column of this type would change or reject the value, and a wider type would help. So it is
     * true for a value of quite another kind, which is left to the write.
     */
    private static boolean isWideEnough(PostgresType type, int modifier, Schema schema, Object value) {
        if (value == null) {
            return true;
        }
        if (value instanceof List<?> items) {
            return !type.isArray()
                    || items.stream()
                            .allMatch(item -> isWideEnough(type.element(), modifier, schema.valueSchema(), item));
        }
        String fieldType = ColumnTypeMapper.of(schema);
        return switch (type.name()) {
            case "int2", "int4", "int8", "numeric", "float4", "float8" ->
                !(NUMERIC_FIELD_TYPES.contains(fieldType) || fieldType.equals("text"))
                        || isWideEnoughForNumber(type.name(), modifier, schema, value);
            case "varchar", "bpchar" -> modifier < 0 || !isLongerText(value, modifier - MODIFIER_OFFSET);
            case "time", "timetz", "timestamp", "timestamptz" ->
                modifier < 0 || !fieldType.startsWith("time") || keepsFraction(type, modifier, schema, value);
            // A string must come back as it was written, and a timestamp would lose its time of day.
            case "date", "bool", "uuid" ->
                fieldType.equals("text")
                        ? CANONICAL.get(type.name()).matcher(value.toString()).matches()
                        : !fieldType.startsWith("timestamp");
            default -> true;
        };
    }

    private static boolean isLongerText(Object value, int length) {
        return value instanceof String text && text.codePointCount(0, text.length()) > length;
    }

    /** The modifier of a time type is the number of digits that it keeps of a second's fraction. */
    private static boolean keepsFraction(PostgresType type, int modifier, Schema schema, Object value) {
        return FRACTION.matcher(ValueEncoder.of(SelectedValue.of(schema, value), type))
                .results()
                .allMatch(digits -> digits.group(1).length() <= modifier);
    }

    private static boolean isWideEnoughForNumber(String type, int modifier, Schema schema, Object value) {
        if (value instanceof Long || value instanceof Integer || value instanceof Short) {
            return holdsDecimal(type, modifier, BigDecimal.valueOf(((Number) value).longValue()));
        }
        if (type.startsWith("float")
                && (value instanceof Float || (value instanceof Double && type.equals("float8")))) {
            return true;
        }
        // A Struct is Debezium's decimal with a variable scale.
        if (value instanceof BigDecimal || value instanceof Struct) {
            // No wider column would help a decimal that is invalid or fits no type. The write rejects its record.
            return ConnectValues.decimal(value)
                    .filter(number -> Decimals.wholeDigits(number) <= PostgresType.MAX_WHOLE_DIGITS)
                    .map(Decimals::withoutTrailingZeros)
                    .filter(number -> number.scale() <= PostgresType.MAX_PLACES)
                    .map(number -> holdsDecimal(type, modifier, number))
                    .orElse(true);
        }
        if (value instanceof Double number && Double.isFinite(number)) {
            return holdsDecimal(type, modifier, BigDecimal.valueOf(number).stripTrailingZeros());
        }
        String text = value.toString();
        if (NOT_FINITE.matcher(text).matches()) {
            return !BITS_OF_INTEGER_COLUMNS.containsKey(type);
        }
        if (!(value instanceof Number) && !PLAIN_NUMBER.matcher(text).matches()) {
            // The value is no plain number. A text field then needs a text column, but a decimal field is just invalid,
            // which no wider column would help.
            return LogicalType.of(schema) == LogicalType.DECIMAL;
        }
        if (value instanceof String && BITS_OF_INTEGER_COLUMNS.containsKey(type) && text.contains(".")) {
            return false;
        }
        return holdsDecimal(type, modifier, new BigDecimal(text).stripTrailingZeros());
    }

    private static boolean holdsDecimal(String type, int modifier, BigDecimal number) {
        // Zero fits every precision, even one that leaves no digit before the point.
        long wholeDigits = number.signum() == 0 ? Integer.MIN_VALUE : (long) number.precision() - number.scale();
        return switch (type) {
            case "float4" ->
                Float.isFinite(number.floatValue())
                        && new BigDecimal(Float.toString(number.floatValue())).compareTo(number) == 0;
            case "float8" ->
                Double.isFinite(number.doubleValue())
                        && BigDecimal.valueOf(number.doubleValue()).compareTo(number) == 0;
            case "numeric" -> {
                // The modifier has the precision in its upper 16 bits, and the signed scale in its lowest 11 bits.
                // The two shifts keep those 11 of the 32 bits, and extend their sign.
                int scale = (modifier - MODIFIER_OFFSET) << 21 >> 21;
                int precision = (modifier - MODIFIER_OFFSET) >> 16;
                yield modifier < 0 || (number.scale() <= Math.max(scale, 0) && wholeDigits <= precision - scale);
            }
            // No integer type has 20 digits, and that test spares the conversion of a huge number.
            default ->
                number.scale() <= 0
                        && wholeDigits < 20
                        && number.toBigInteger().bitLength() < BITS_OF_INTEGER_COLUMNS.get(type);
        };
    }
}
