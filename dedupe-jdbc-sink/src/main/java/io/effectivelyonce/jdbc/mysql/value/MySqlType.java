package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.encoding.ValueLoss;
import io.effectivelyonce.mysql.MySqlTableDescription;
import io.effectivelyonce.mysql.MySqlTableDescription.Column;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The type of a MySQL column, which also encodes values for that column. Equal values are encoded as the same string,
 * even after the column was widened, unless only a collation makes them equal. The versions of deleted rows are stored
 * under these strings, so the encoding must not change.
 *
 * @param declared the type as in CREATE TABLE
 * @param length the length or precision; -1 if the type has none
 * @param scale the number of decimal places; -1 if the type declares none
 * @param labels the members of an enum or a set
 * @param collation the collation; empty if the type has none, or if it is unknown
 * @param replacesNull whether the server may store the current time instead of null
 */
public record MySqlType(
        String declared,
        String name,
        Family family,
        int length,
        int scale,
        List<String> labels,
        String collation,
        boolean replacesNull)
        implements ColumnType {
    /** The groups are the name, the length and the scale, as in {@code decimal(10,2)}. */
    private static final Pattern DECLARED = Pattern.compile("(\\w*)(?:\\((\\d+)(?:,(\\d+))?\\))?");

    private static final Pattern LABEL = Pattern.compile("'((?:[^']|'')*+)'");
    private static final int DIGITS_OF_LONG = 18;

    /**
     * This type stands for a parameter whose column isn't known. The value's type in the record then decides how the
     * value is sent.
     */
    public static final MySqlType UNKNOWN = of("");

    /** This type stands for JSON that the user's SQL passes to a function, which keeps every digit on MariaDB. */
    public static final MySqlType JSON_ARGUMENT = of("json argument");

    /** A group of column types whose values are encoded in the same way. */
    public enum Family {
        INTEGER,
        DECIMAL,
        FLOAT,
        DATE,
        DATETIME,
        TIME,
        TEXT,
        BYTES,
        GEOMETRY,
        /** Values of these types, such as enum and json, are sent as text and compared without a collation. */
        OTHER
    }

    /** Parses a type as it appears in {@code information_schema.COLUMNS.COLUMN_TYPE}. */
    public static MySqlType of(String declared) {
        return of(declared, "", false);
    }

    public static MySqlType of(Column column) {
        return of(column.declared(), column.collation(), column.notNull());
    }

    /**
     * Returns the types of a table's columns by their names, ignoring case. The map is empty if the table doesn't
     * exist.
     */
    public static Map<String, MySqlType> ofColumns(Connection connection, TableName table) throws SQLException {
        Map<String, MySqlType> types = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        new MySqlTableDescription(connection, table).columns().forEach(column -> types.put(column.name(), of(column)));
        return types;
    }

    static MySqlType of(String declared, String collation, boolean notNull) {
        MatchResult parts = DECLARED.matcher(declared).results().findFirst().orElseThrow();
        String name = parts.group(1).toLowerCase(Locale.ROOT);
        return new MySqlType(
                declared,
                name,
                familyOf(name),
                parts.group(2) == null ? -1 : Integer.parseInt(parts.group(2)),
                parts.group(3) == null ? -1 : Integer.parseInt(parts.group(3)),
                LABEL.matcher(declared)
                        .results()
                        .map(label -> label.group(1).replace("''", "'").replace("\\\\", "\\"))
                        .toList(),
                collation,
                notNull && name.equals("timestamp"));
    }

    private static Family familyOf(String name) {
        return switch (name) {
            case "tinyint", "smallint", "mediumint", "int", "bigint", "bit", "year" -> Family.INTEGER;
            case "decimal" -> Family.DECIMAL;
            case "float", "double" -> Family.FLOAT;
            case "date" -> Family.DATE;
            case "datetime", "timestamp" -> Family.DATETIME;
            case "time" -> Family.TIME;
            case "char", "varchar", "tinytext", "text", "mediumtext", "longtext" -> Family.TEXT;
            case "binary", "varbinary", "tinyblob", "blob", "mediumblob", "longblob", "vector" -> Family.BYTES;
            case "geometry",
                    "point",
                    "linestring",
                    "polygon",
                    "multipoint",
                    "multilinestring",
                    "multipolygon",
                    "geomcollection",
                    "geometrycollection" -> Family.GEOMETRY;
            default -> Family.OTHER;
        };
    }

    @Override
    public String encode(SelectedValue selected, boolean decodesJson, Consumer<ValueLoss> losses) {
        if (!selected.hasValue()) {
            if (replacesNull) {
                throw invalidValue("the value is null", "send a value, or allow NULL in the column");
            }
            return null;
        }
        SelectedValue value = name.equals("json") ? selected : unwrapped(selected);
        return switch (family) {
            case INTEGER, DECIMAL, FLOAT -> MySqlNumberEncoder.of(value, this, losses);
            case DATE, DATETIME, TIME -> MySqlTimeEncoder.of(value, this, losses);
            // ISO 8859-1 makes one character of each byte, which parameter() reverses.
            case BYTES, GEOMETRY -> new String(MySqlBytesEncoder.of(value, this), StandardCharsets.ISO_8859_1);
            case TEXT, OTHER -> MySqlTextEncoder.of(value, this, decodesJson, losses);
        };
    }

    @Override
    public void requireZone(SelectedValue value, String encoded) {
        if (name.equals("timestamp") && MySqlTimeEncoder.isLocal(unwrapped(value))) {
            throw new RecordException(
                    RecordException.Reaction.FAIL,
                    "the database expects timestamp, but the value has no offset, and no time zone is configured; set"
                            + " db.timezone=UTC if it is UTC. For a local time, make the column datetime");
        }
    }

    /** MariaDB describes its type json as longtext with the collation utf8mb4_bin. */
    public boolean isJson() {
        return name.equals("json") || (name.equals("longtext") && collation.equals("utf8mb4_bin"));
    }

    /** Unwraps a value, unless JSON is expected, which the bare text of a union's branch is not. */
    SelectedValue unwrapped(SelectedValue value) {
        return isJson() && UnionStructs.isJsonStruct(value) ? value : MySqlValues.unwrapped(value);
    }

    /**
     * Turns an encoded value into the object that is sent. Numbers are not sent as text, because the server would then
     * compare them as doubles.
     */
    public Object parameter(String encoded) {
        if (encoded == null) {
            return null;
        }
        return switch (family) {
            case INTEGER -> encoded.length() <= DIGITS_OF_LONG ? Long.valueOf(encoded) : new BigDecimal(encoded);
            case DECIMAL -> new BigDecimal(encoded);
            case FLOAT -> Double.valueOf(encoded);
            case BYTES, GEOMETRY -> encoded.getBytes(StandardCharsets.ISO_8859_1);
            default -> encoded;
        };
    }

    /** Returns whether a column of this type stores the value without an error or a loss of digits. */
    public boolean holds(SelectedValue value) {
        List<ValueLoss> losses = new ArrayList<>();
        try {
            encode(value, false, losses::add);
            return losses.isEmpty();
        } catch (RecordException e) {
            return false;
        }
    }

    /**
     * Returns the column's type after an ALTER TABLE to another type. The column keeps its collation unless the new
     * type names one.
     */
    public MySqlType changedTo(String other) {
        String[] parts = other.split(" COLLATE ", 2);
        return of(parts[0], parts.length == 2 ? parts[1] : collation, false);
    }

    @Override
    public KeyType keyType() {
        return switch (family) {
            case INTEGER, DECIMAL, FLOAT -> KeyType.NUMBER;
            case TEXT, BYTES, DATE, DATETIME -> KeyType.TEXT;
            case TIME, GEOMETRY, OTHER -> KeyType.OTHER;
        };
    }

    public boolean isNumber() {
        return family == Family.INTEGER || family == Family.DECIMAL || family == Family.FLOAT;
    }

    public boolean isTime() {
        return family == Family.DATE || family == Family.DATETIME || family == Family.TIME;
    }

    public boolean isUnsigned() {
        return name.equals("bit") || declared.contains("unsigned");
    }

    /** Returns the character set, or an empty text if the type has none. */
    public String charset() {
        return collation.substring(0, Math.max(0, collation.indexOf('_')));
    }

    /** Returns the maximum size in bytes of a string or blob type that declares no length. */
    int capacity() {
        return switch (name) {
            case "tinytext", "tinyblob" -> 0xff;
            case "text", "blob" -> 0xffff;
            case "mediumtext", "mediumblob" -> 0xffffff;
            default -> Integer.MAX_VALUE;
        };
    }

    /** The problem is a clause about the value, such as "the text is too long". */
    RecordException invalidValue(String problem, String fix) {
        return new RecordException("the database expects " + declared + ", but " + problem + "; " + fix);
    }

    RecordException invalidValue(String problem) {
        return invalidValue(problem, "correct the record, or change the column's type");
    }
}
