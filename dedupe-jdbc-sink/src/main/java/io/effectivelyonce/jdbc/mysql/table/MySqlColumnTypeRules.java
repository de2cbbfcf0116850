package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.core.data.LogicalType;
import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.table.ColumnTypeRules;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.Schema;

/**
 * Chooses, checks and widens column types on MySQL. JSON is stored as text, because MySQL's JSON type rounds numbers to
 * doubles.
 */
final class MySqlColumnTypeRules implements ColumnTypeRules {
    private static final String TEXT = "longtext CHARACTER SET utf8mb4";
    private static final String BLOB = "longblob";

    /** InnoDB's limit for the columns of one index. A character of utf8mb4 counts as 4 bytes. */
    private static final int KEY_BYTES = 3072;

    private static final int MAX_NAME_LENGTH = 64;
    private static final int MAX_DIGITS = 65;
    private static final int MAX_PLACES = 30;

    /** InnoDB keeps these names for columns of its own. */
    private static final Set<String> SYSTEM_COLUMNS = Set.of("DB_ROW_ID", "DB_TRX_ID", "DB_ROLL_PTR", "FTS_DOC_ID");

    @Override
    public String typeOf(Schema field) {
        return switch (LogicalType.of(field)) {
            case DECIMAL -> decimal(Math.min(MAX_PLACES, parameter(field, "scale", MAX_PLACES)));
            case DATE -> "date";
            case TIME -> "time(6)";
            // MySQL's type timestamp isn't used, because its range ends in 2038.
            case TIMESTAMP, ZONED_TIMESTAMP -> "datetime(6)";
            case UUID -> "char(36)";
            case BITS -> parameter(field, "length", Integer.MAX_VALUE) <= Long.SIZE ? "bit(64)" : BLOB;
            case GEOMETRY -> "geometry";
            default -> plain(field.type());
        };
    }

    private static String plain(Schema.Type type) {
        return switch (type) {
            case BOOLEAN -> "boolean";
            case INT8 -> "tinyint";
            case INT16 -> "smallint";
            case INT32 -> "int";
            case INT64 -> "bigint";
            case FLOAT32 -> "float";
            case FLOAT64 -> "double";
            case BYTES -> BLOB;
            default -> TEXT;
        };
    }

    private static int parameter(Schema field, String name, int otherwise) {
        String text = field.parameters() == null ? "" : field.parameters().getOrDefault(name, "");
        return text.matches("\\d{1,9}") ? Integer.parseInt(text) : otherwise;
    }

    private static String decimal(int places) {
        return "decimal(" + MAX_DIGITS + "," + places + ")";
    }

    @Override
    public String keyTypeOf(Schema field, int keyColumns) {
        String type = typeOf(field);
        return switch (type) {
            case TEXT -> "varchar(" + KEY_BYTES / 4 / keyColumns + ")";
            case BLOB -> "varbinary(" + KEY_BYTES / keyColumns + ")";
            default -> type;
        };
    }

    /**
     * The result is also empty if no type holds both the new value and the existing rows. The encoder then rejects the
     * value, or rounds it.
     */
    @Override
    public Optional<String> neededType(SelectedValue value, ColumnShape column) {
        MySqlType type = (MySqlType) column.type();
        // The definition lacks the declared type if SHOW CREATE TABLE didn't show the column, which then can't be
        // altered.
        if (!value.hasValue()
                || column.generated()
                || type.holds(value)
                || !column.sqlType().startsWith(type.declared())) {
            return Optional.empty();
        }
        boolean becameText = value.value() instanceof String
                && LogicalType.of(value.schema()) == LogicalType.NONE
                && type.isNumber();
        if (becameText && type.name().equals("bit")) {
            // MySQL would turn the bits into bytes instead of digits, so the column first becomes a number.
            return Optional.of("decimal(20,0)");
        }
        return Stream.of(
                        wider(type, value.schema()),
                        withAllCharacters(type, value.schema()),
                        becameText ? Stream.of(TEXT) : Stream.<String>empty())
                .flatMap(candidates -> candidates)
                .filter(wider -> type.changedTo(wider).holds(value))
                .findFirst();
    }

    /**
     * MySQL's decimal needs a fixed scale, so a decimal column that the sink has created must be altered when the
     * field's scale increases.
     */
    @Override
    public boolean growsWith(Schema field, ColumnShape column) {
        return column.type().name().equals("decimal")
                && ((MySqlType) column.type()).length() == MAX_DIGITS
                && LogicalType.of(field) == LogicalType.DECIMAL;
    }

    /** Returns the types that can store all values of the given type, beginning with the narrowest. */
    private static Stream<String> wider(MySqlType type, Schema field) {
        return switch (type.name()) {
            case "tinyint", "smallint", "mediumint", "int" -> Stream.concat(Stream.of("bigint"), decimals(0, field));
            // An unsigned bigint isn't widened. Debezium sends its upper half as negative numbers, which must not be
            // stored.
            case "bigint" -> type.isUnsigned() ? Stream.empty() : decimals(0, field);
            // A larger scale leaves fewer digits before the point. The server rejects the change if an existing row
            // needs those digits.
            case "decimal" -> decimals(type.scale(), field);
            case "bit" -> Stream.of("bit(64)");
            case "float", "double" -> Stream.of("double");
            case "date", "datetime" -> Stream.of("datetime(6)");
            case "timestamp" -> Stream.of("timestamp(6)", "datetime(6)");
            case "time" -> Stream.of("time(6)");
            case "char", "varchar", "enum" -> longer("varchar", type, "longtext");
            case "binary", "varbinary" -> longer("varbinary", type, BLOB);
            case "tinytext", "text", "mediumtext", "set" -> Stream.of("longtext");
            case "tinyblob", "blob", "mediumblob" -> Stream.of(BLOB);
            case "json" -> Stream.of(TEXT);
            default -> Stream.empty();
        };
    }

    /**
     * Returns the same and the wider types with the character set utf8mb4, which has an equivalent for each collation
     * of utf8mb3.
     */
    private static Stream<String> withAllCharacters(MySqlType type, Schema field) {
        if (type.family() != MySqlType.Family.TEXT || type.charset().equals("utf8mb4")) {
            return Stream.empty();
        }
        boolean hasCounterpart =
                type.charset().startsWith("utf8") || type.collation().endsWith("_bin");
        String collationSuffix =
                hasCounterpart ? type.collation().substring(type.charset().length()) : "_general_ci";
        return Stream.concat(Stream.of(type.declared()), wider(type, field))
                .map(wider -> wider + " CHARACTER SET utf8mb4 COLLATE utf8mb4" + collationSuffix);
    }

    /**
     * Returns decimal types with increasing scales. They begin at the source field's scale, because each change of the
     * type copies the table.
     */
    private static Stream<String> decimals(int minPlaces, Schema field) {
        return IntStream.rangeClosed(
                        Math.max(minPlaces, Math.min(MAX_PLACES, parameter(field, "scale", 0))), MAX_PLACES)
                .mapToObj(MySqlColumnTypeRules::decimal);
    }

    /** Returns longer types. Those that are still short enough to be indexed come first. */
    private static Stream<String> longer(String name, MySqlType type, String unlimited) {
        return Stream.concat(
                Stream.of(255, KEY_BYTES / 4)
                        .filter(length -> length >= type.length())
                        .map(length -> name + "(" + length + ")"),
                Stream.of(unlimited));
    }

    @Override
    public boolean converts(Schema field, ColumnShape column) {
        return field.type() == Schema.Type.STRING
                && LogicalType.of(field) == LogicalType.NONE
                && (column.type().name().contains("time")
                        || column.type().name().equals("json"));
    }

    @Override
    public boolean holdsVersions(ColumnType type) {
        return type.name().equals("int") || type.name().equals("bigint");
    }

    @Override
    public boolean holdsBooleans(ColumnType type) {
        return type.name().equals("tinyint") || type.name().equals("bit");
    }

    @Override
    public Optional<String> nameProblem(String column) {
        boolean valid = !column.isEmpty()
                && !SYSTEM_COLUMNS.contains(column.toUpperCase(Locale.ROOT))
                && column.length() <= MAX_NAME_LENGTH
                && column.equals(column.stripTrailing())
                && column.chars().noneMatch(c -> c == 0 || Character.isSurrogate((char) c));
        return valid
                ? Optional.empty()
                : Optional.of("the server can't have a column named " + ColumnValue.quoted(column)
                        + ": names have up to " + MAX_NAME_LENGTH
                        + " characters, no emoji, and no space at their end, and some are reserved");
    }
}
