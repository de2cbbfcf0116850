package io.effectivelyonce.mysql;

import io.effectivelyonce.database.AwsJdbcWrapper;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a JDBC URL for MySQL or MariaDB.
 *
 * @param forMariaDb whether the URL is written for MariaDB's driver, in which some options have another meaning
 * @param hosts the host names, each with its port if the URL specifies one
 */
record MySqlUrl(boolean forMariaDb, List<String> hosts, String database, Map<String, String> options) {
    /**
     * The drivers' failover modes in a URL are accepted and ignored, because the connector takes the first host that
     * accepts writes.
     */
    private static final Pattern URL =
            Pattern.compile("jdbc:(mysql|mariadb):(?:(?:aurora|aws|failover|load-?balance|replication|sequential):)?"
                    + "//([^/?]*)/([^/?;&=]+)(?:\\?(.*))?");

    private static final Pattern HOST = Pattern.compile("(?:[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(\\d{1,5}))?");
    private static final Pattern OPTION = Pattern.compile("([\\w.-]+)=(.*)");
    private static final int HIGHEST_PORT = 65_535;

    static MySqlUrl parse(String url) {
        Matcher parts = URL.matcher(AwsJdbcWrapper.unwrapped(url));
        // The AWS wrapper receives the database's name inside a URL, where a decoded question mark would begin options
        // that nobody has checked.
        if (!parts.matches()
                || (AwsJdbcWrapper.isNamedBy(url) && decoded(parts.group(3)).contains("?"))) {
            throw unreadable();
        }
        return new MySqlUrl(
                parts.group(1).equals("mariadb"),
                // The host may be empty, because a socket factory may not need one.
                parts.group(2).isEmpty()
                        ? List.of("localhost")
                        : Stream.of(parts.group(2).split(",", -1))
                                .map(MySqlUrl::host)
                                .toList(),
                decoded(parts.group(3)),
                options(Objects.requireNonNullElse(parts.group(4), "")));
    }

    static boolean isForMariaDb(String url) {
        return AwsJdbcWrapper.unwrapped(url).startsWith("jdbc:mariadb:");
    }

    private static String host(String text) {
        Matcher host = HOST.matcher(text.strip());
        if (!host.matches() || (host.group(1) != null && Integer.parseInt(host.group(1)) > HIGHEST_PORT)) {
            throw unreadable();
        }
        return host.group();
    }

    /** Also accepts an escaped ampersand between options, which appears in URLs that were copied from XML. */
    private static Map<String, String> options(String query) {
        Map<String, String> options = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String pair : query.split("&(?:amp;)?", -1)) {
            Matcher option = OPTION.matcher(pair);
            if (option.matches()) {
                options.put(option.group(1), decoded(option.group(2)));
            } else if (!pair.isEmpty()) {
                throw unreadable();
            }
        }
        return options;
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw unreadable(); // The decoder's message would quote the text.
        }
    }

    private static IllegalArgumentException unreadable() {
        return new IllegalArgumentException(
                "can't be read; it should look like jdbc:mysql://host:3306/database?option=value, and must include a"
                        + " database");
    }
}
