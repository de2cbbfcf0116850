package io.effectivelyonce.postgres;

import io.effectivelyonce.database.BoundValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the parameter or column whose value caused a PostgreSQL error. */
final class RefusedValueFinder {
    /** Maps the type names in the server's messages to the names in the catalog, where they differ. */
    private static final Map<String, String> CATALOG_NAMES = Map.ofEntries(
            Map.entry("smallint", "int2"),
            Map.entry("integer", "int4"),
            Map.entry("bigint", "int8"),
            Map.entry("real", "float4"),
            Map.entry("double precision", "float8"),
            Map.entry("boolean", "bool"),
            Map.entry("character varying", "varchar"),
            Map.entry("character", "bpchar"),
            Map.entry("bit varying", "varbit"));

    /** The server's messages use this word for an array of any type. */
    private static final String ARRAY = "array";

    private RefusedValueFinder() {}

    /**
     * Returns the name of the rejected parameter or column. If the error names only a type, all values of that type are
     * listed.
     */
    static Optional<String> among(List<BoundValue> given, PostgresErrorFields failure) {
        int number = failure.parameter().orElse(0);
        if (number > 0 && number <= given.size()) {
            return Optional.of(given.get(number - 1).name());
        }
        String type = failure.type().map(RefusedValueFinder::base).orElse("");
        String names = given.stream()
                .filter(value -> base(value.type()).equals(type)
                        || (type.equals(ARRAY) && value.type().startsWith("_")))
                .map(BoundValue::name)
                .distinct()
                .collect(Collectors.joining(" or "));
        return names.isEmpty() ? Optional.empty() : Optional.of(names);
    }

    private static String base(String type) {
        String plain = type.replaceFirst("\\(.*\\)", "")
                .replace(" without time zone", "")
                .replace(" with time zone", "tz");
        return CATALOG_NAMES.getOrDefault(plain, plain);
    }
}
