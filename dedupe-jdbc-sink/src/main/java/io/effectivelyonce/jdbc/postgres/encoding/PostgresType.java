package io.effectivelyonce.jdbc.postgres.encoding;

import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.encoding.ValueLoss;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Represents the type of a parameter, as the server describes the statement. For a domain it is the base type, which
 * determines how values are encoded.
 *
 * @param name the type's name in the server's catalog; the name of an array type begins with an underscore
 * @param decimalSeparator the character before the fraction in the type's input; only for money can it be a comma
 */
public record PostgresType(String name, char decimalSeparator) implements ColumnType {
    /** The widest type, numeric, has this many digits before its point. */
    public static final int MAX_WHOLE_DIGITS = 131_072;

    /** The type numeric has this many digits after its point. */
    public static final int MAX_PLACES = 16_383;

    private static final Set<String> TEXTS = Set.of("text", "varchar", "bpchar", "citext", "name");

    private static final Set<String> TIMES = Set.of("timestamptz", "timestamp", "date");

    private static final Set<String> ZONED = Set.of("timestamptz", "timetz", "tstzrange", "tstzmultirange");
    private static final Set<String> NUMBERS =
            Set.of("int2", "int4", "int8", "numeric", "float4", "float8", "oid", "money");

    /** The common built-in types. None of them is a domain, so their base types need no query. */
    private static final Set<String> BUILT_IN = Set.of(
            "bool",
            "int2",
            "int4",
            "int8",
            "numeric",
            "float4",
            "float8",
            "text",
            "varchar",
            "bpchar",
            "bytea",
            "uuid",
            "json",
            "jsonb",
            "date",
            "timestamp",
            "timestamptz");

    /**
     * Selects the position, from 1, and the base type's name for each of the given types; for an array, the array type
     * of the elements' base type. Both recursions follow domains ({@code typtype = 'd'}) down to their base.
     */
    private static final String BASE_TYPES = """
            WITH RECURSIVE given AS (
                SELECT place, type.oid, typtype, typbasetype, typname, typcategory, typelem
                FROM unnest(?::text[]) WITH ORDINALITY AS requested (name, place)
                    JOIN pg_type AS type ON type.oid = to_regtype(name)
                UNION ALL
                SELECT place, under.oid, under.typtype, under.typbasetype, under.typname, under.typcategory, under.typelem
                FROM given JOIN pg_type AS under ON under.oid = given.typbasetype WHERE given.typtype = 'd')
            , elements AS (
                SELECT place, element.typtype, element.typbasetype, element.typname
                FROM given JOIN pg_type AS element ON element.oid = given.typelem
                WHERE given.typtype <> 'd' AND given.typcategory = 'A'
                UNION ALL
                SELECT place, under.typtype, under.typbasetype, under.typname
                FROM elements JOIN pg_type AS under ON under.oid = elements.typbasetype WHERE elements.typtype = 'd')
            SELECT place, coalesce('_' || elements.typname, given.typname) AS base_type
            FROM given LEFT JOIN elements USING (place)
            WHERE given.typtype <> 'd' AND coalesce(elements.typtype, '') <> 'd' ORDER BY place""";

    public PostgresType(String name) {
        this(name, '.');
    }

    /** Converts a type name of the driver, which is quoted and has a schema if the schema isn't on the search path. */
    public static PostgresType named(String driversName) {
        String bare = driversName.substring(driversName.lastIndexOf('.') + 1);
        return new PostgresType(bare.replace("\"", ""));
    }

    /**
     * Returns the quoted type name for use in SQL. Without quotes, a name such as {@code bit} is an SQL keyword with
     * another meaning.
     *
     * @param driversName the driver's type name, which is already quoted if it has a schema
     */
    public static String quoted(String driversName) {
        return driversName.startsWith("\"") ? driversName : '"' + driversName.replace("\"", "\"\"") + '"';
    }

    /** Converts type names of the driver, and replaces domains with their base types. */
    public static List<PostgresType> named(Connection connection, List<String> driversNames) throws SQLException {
        List<PostgresType> types =
                new ArrayList<>(driversNames.stream().map(PostgresType::named).toList());
        if (BUILT_IN.containsAll(driversNames)) {
            return types;
        }
        Object names = Catalog.array(
                connection, driversNames.stream().map(PostgresType::quoted).toList());
        Sql.forEach(
                connection,
                BASE_TYPES,
                row -> types.set(row.getInt("place") - 1, new PostgresType(row.getString("base_type"))),
                names);
        if (types.stream().anyMatch(PostgresType::isMoney) && hasCommaInMoney(connection)) {
            types.replaceAll(type -> type.isMoney() ? new PostgresType(type.name(), ',') : type);
        }
        return types;
    }

    private boolean isMoney() {
        return name.equals("money") || name.equals("_money");
    }

    /**
     * With an lc_monetary such as de_DE, the server skips a point as a separator of thousands, so 12.34 is 1234. A
     * currency without cents shows only that separator.
     */
    private static boolean hasCommaInMoney(Connection connection) throws SQLException {
        String sample =
                Sql.text(connection, "SELECT 1000.5::numeric::money::text").orElseThrow();
        return sample.contains("0,5") || sample.contains("1.00");
    }

    @Override
    public String encode(SelectedValue selected, boolean decodesJson, Consumer<ValueLoss> losses) {
        if (selected.value() instanceof String && isNumber()) {
            ValueLoss.ofPadding(selected.value()).ifPresent(losses);
        }
        return ValueEncoder.of(selected.schema(), selected.value(), this, decodesJson);
    }

    @Override
    public boolean usesSessionZone() {
        return name.equals("timestamptz") || name.equals("_timestamptz");
    }

    @Override
    public void requireZone(SelectedValue value, String encoded) {
        if (ZONED.contains(isArray() ? name.substring(1) : name) && TimeTextEncoder.lacksZone(encoded)) {
            throw new RecordException(
                    RecordException.Reaction.FAIL,
                    "the database expects " + name + ", but the value has no offset, and no time zone is configured;"
                            + " set db.timezone to the producer's zone, as in db.timezone=Europe/Berlin, which also"
                            + " shifts now() in a timestamp, and the day of a timestamptz. If stored rows are"
                            + " looked up by this value, choose the zone in which they were written");
        }
    }

    @Override
    public void requireFinite(SelectedValue value, String encoded) {
        boolean isChecked = switch (name) {
            case "numeric", "_numeric" -> true;
            case "float4", "float8", "_float4", "_float8" ->
                containsText(UnionStructs.unwrap(value).value());
            default -> false;
        };
        if (isChecked && NumberEncoder.containsNonFinite(encoded)) {
            throw new RecordException("the value is NaN or infinite, which would corrupt sums and pass a check such"
                    + " as balance >= 0; correct the record. If the column is meant to hold such values, "
                    + Risk.NON_FINITE_NUMBERS.howToAccept());
        }
    }

    private static boolean containsText(Object value) {
        return value instanceof List<?> items
                ? items.stream().anyMatch(PostgresType::containsText)
                : value instanceof String;
    }

    @Override
    public KeyType keyType() {
        return switch (name) {
            case "int2", "int4", "int8", "numeric", "float4", "float8" -> KeyType.NUMBER;
            case "uuid" -> KeyType.UUID;
            case "text", "varchar", "bpchar", "date", "bytea" -> KeyType.TEXT;
            default -> KeyType.OTHER;
        };
    }

    public boolean isArray() {
        return name.startsWith("_");
    }

    public boolean isText() {
        return TEXTS.contains(name);
    }

    public boolean isJson() {
        return name.equals("json") || name.equals("jsonb");
    }

    boolean isBytes() {
        return name.equals("bytea");
    }

    boolean isRange() {
        return name.endsWith("range");
    }

    boolean isDate() {
        return name.equals("date");
    }

    boolean isDateOrTimestamp() {
        return TIMES.contains(name);
    }

    public boolean isNumber() {
        return NUMBERS.contains(name);
    }

    boolean isBitString() {
        return name.equals("bit") || name.equals("varbit");
    }

    /** Returns whether this is a type of the PostGIS extension. */
    boolean isSpatial() {
        return name.equals("geometry") || name.equals("geography");
    }

    public boolean isInterval() {
        return name.equals("interval");
    }

    boolean isHstore() {
        return name.equals("hstore");
    }

    public PostgresType element() {
        return new PostgresType(name.substring(1), decimalSeparator);
    }
}
