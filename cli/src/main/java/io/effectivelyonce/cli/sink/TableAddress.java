package io.effectivelyonce.cli.sink;

import io.effectivelyonce.core.config.RawOptions;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The configured location of one of a sink's tables, for comparison with that of another sink. It must not be printed,
 * because its parts may come from secrets.
 *
 * @param url the JDBC URL without its query, which mostly contains settings that don't identify the database
 * @param instance the Cloud SQL instance, whose URL contains no host
 * @param searchPath the schemas of {@code currentSchema}; empty if the table's name includes its schema
 */
public record TableAddress(String url, String instance, List<String> searchPath, String table) {
    private static final List<String> DEFAULT_PATH = List.of("public");

    /** PostgreSQL reads a schema of the search path in lower case, unless it is in quotes. */
    public TableAddress {
        searchPath = searchPath.stream()
                .map(schema -> schema.startsWith("\"") ? schema.replace("\"", "") : schema.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** @param prefix begins the options of the connection, such as {@code connection.} */
    static TableAddress of(Sink sink, String prefix, String tableOption) {
        String table = sink.option(tableOption);
        List<String> schemas = RawOptions.split(driverProperty(sink, prefix, "currentSchema"));
        List<String> searchPath = schemas.isEmpty() ? DEFAULT_PATH : schemas;
        return new TableAddress(
                sink.option(prefix + "url").replaceFirst("\\?.*", ""),
                driverProperty(sink, prefix, "cloudSqlInstance"),
                table.contains(".") ? List.of() : searchPath,
                table);
    }

    /** The drivers prefer a property in the URL to one that is given separately. */
    private static String driverProperty(Sink sink, String prefix, String name) {
        Matcher inUrl = Pattern.compile("[?&]" + name + "=([^&]*)").matcher(sink.option(prefix + "url"));
        return inUrl.find() ? inUrl.group(1).replaceAll("(?i)%2C", ",") : sink.option(prefix + name);
    }

    /**
     * Returns whether two different search paths may lead to the same table. They do if they share the table's schema,
     * and a role can have any default path.
     */
    public boolean mayBe(TableAddress other) {
        boolean mayShareSchema = !Collections.disjoint(searchPath, other.searchPath)
                || searchPath.equals(DEFAULT_PATH)
                || other.searchPath.equals(DEFAULT_PATH);
        return url.equals(other.url) && instance.equals(other.instance) && table.equals(other.table) && mayShareSchema;
    }

    /**
     * Returns whether one search path has the schema in which the other creates its table. Unless each already has a
     * table of its own, both then find the same one.
     */
    public boolean probablyIs(TableAddress other) {
        return equals(other) || (mayBe(other) && (searchesFirstSchemaOf(other) || other.searchesFirstSchemaOf(this)));
    }

    private boolean searchesFirstSchemaOf(TableAddress other) {
        return other.searchPath.stream().limit(1).anyMatch(searchPath::contains);
    }

    @Override
    public String toString() {
        return "the address of a table";
    }
}
