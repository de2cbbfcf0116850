package io.effectivelyonce.sink.traits;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a server's URL by which two sinks are compared. They must not be printed. No driver parses the URL,
 * because any part of it may be an unresolved reference.
 *
 * @param schema the schema of a table with an unqualified name
 */
public record ServerAddress(List<String> hosts, String database, String schema) {
    private static final Pattern CURRENT_SCHEMA = Pattern.compile("[?&]currentSchema=([^&]*)");

    /** Reads a URL. The current schema is the one that an option beside the URL sets. */
    public static ServerAddress ofDatabase(String url, Optional<String> currentSchema) {
        // An unresolved reference to the whole URL may stand for any database.
        String database = url.startsWith("${") ? url : url.replaceAll("^[^?]*/|\\?.*", "");
        Matcher inUrl = CURRENT_SCHEMA.matcher(url);
        String schema = inUrl.find() ? inUrl.group(1) : currentSchema.orElse("public");
        return new ServerAddress(
                hostsIn(url), database, url.matches("(?is)(jdbc:)?(mysql|mariadb):.*") ? database : schema);
    }

    public static List<String> hostsIn(String urls) {
        return Stream.of(urls.replaceFirst("\\?.*", "").split(",", -1))
                .map(url -> url.strip().replaceAll("^.*//|/.*", "").toLowerCase(Locale.ROOT))
                .sorted()
                .toList();
    }

    /** Joins the parts of a table's name, and leaves out the schema that the connection uses anyway. */
    public String shortName(List<String> parts) {
        return String.join(".", parts.size() == 2 && parts.get(0).equals(schema) ? parts.subList(1, 2) : parts);
    }
}
