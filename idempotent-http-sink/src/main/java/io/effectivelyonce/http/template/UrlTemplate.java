package io.effectivelyonce.http.template;

import io.effectivelyonce.delivery.template.PercentEncoding;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.LostBytes;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A URL whose path and query may contain selectors. Each value is percent-encoded, so that it can't change another part
 * of the URL. Messages never contain the URL, because it may contain a secret.
 */
public final class UrlTemplate {

    /** The groups are the scheme, the host with its port, and the path with its query. */
    private static final Pattern BEGINNING = Pattern.compile("(?i)(https?)://([^/?#]*)(.*)", Pattern.DOTALL);

    private static final Pattern PLACEHOLDER_OR_QUERY = Pattern.compile("\\$\\{[^}]*}|\\?");
    private static final List<String> DOT_SEGMENTS = List.of(".", "..");

    private final URI origin;
    private final RecordTemplate path;
    private final RecordTemplate query;

    private UrlTemplate(URI origin, RecordTemplate path, RecordTemplate query) {
        this.origin = origin;
        this.path = path;
        this.query = query;
    }

    /**
     * Parses a URL.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why, without the URL
     */
    public static UrlTemplate parse(String url) {
        Matcher parts = BEGINNING.matcher(url.trim());
        if (!parts.matches() || parts.group(2).isEmpty()) {
            throw new IllegalArgumentException(
                    "must start with http:// or https:// and a host, as in https://api.example.com/mails");
        }
        URI origin = origin(parts.group(1), parts.group(2));
        String rest = parts.group(3);
        int query = startOfQuery(rest);
        UrlTemplate template = new UrlTemplate(
                origin, RecordTemplate.parse(rest.substring(0, query)), RecordTemplate.parse(rest.substring(query)));
        template.requireValid();
        return template;
    }

    /** The position of the first question mark outside of placeholders, or the end. */
    private static int startOfQuery(String pathAndQuery) {
        return PLACEHOLDER_OR_QUERY
                .matcher(pathAndQuery)
                .results()
                .filter(found -> found.group().equals("?"))
                .mapToInt(MatchResult::start)
                .findFirst()
                .orElse(pathAndQuery.length());
    }

    private static URI origin(String scheme, String authority) {
        if (authority.indexOf('@') >= 0) {
            throw new IllegalArgumentException("contains credentials; use auth.type with connection.user and"
                    + " connection.password, or another kind of credentials");
        }
        if (authority.indexOf('$') >= 0 || authority.indexOf('{') >= 0) {
            throw new IllegalArgumentException(
                    "has a selector in its host or port; these are fixed, so that records can't choose the"
                            + " server. Use a separate connector for each endpoint");
        }
        URI origin;
        try {
            origin = new URI(scheme.toLowerCase(Locale.ROOT) + "://" + authority);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("has an invalid host or port");
        }
        if (origin.getHost() == null) {
            throw new IllegalArgumentException(
                    authority.indexOf('_') >= 0
                            ? "has a host name with '_', which Java refuses to connect to, because host names must not"
                                    + " contain it; rename the host (in Docker: a network alias), or use its address"
                            : "has an invalid host or port");
        }
        if (origin.getPort() == 0 || origin.getPort() > 65_535) {
            throw new IllegalArgumentException("has an invalid port; ports go from 1 to 65535");
        }
        return origin;
    }

    /** Checks the literal text as if each selector were a single letter. */
    private void requireValid() {
        String samplePath = path.fill(placeholder -> "x");
        String sampleQuery = query.fill(placeholder -> "x");
        if ((samplePath + sampleQuery).indexOf('#') >= 0) {
            throw new IllegalArgumentException("must not have a fragment (#), which is never sent");
        }
        try {
            new URI(origin + samplePath + sampleQuery);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(
                    "has a character in its path or query that must be percent-encoded, such as a space (%20);"
                            + " a placeholder is written as in ${value.id}");
        }
        if (hasDotSegments(samplePath)) {
            throw new IllegalArgumentException("must not have '.' or '..' as a part of its path");
        }
        if (path.placeholders().anyMatch(Placeholder::isOptional)) {
            throw new IllegalArgumentException(
                    "has a selector with '?' in its path; without a value the path would be a different one");
        }
    }

    private static boolean hasDotSegments(String path) {
        return List.of(path.split("/", -1)).stream().anyMatch(DOT_SEGMENTS::contains);
    }

    /** Scheme, host and port: the only parts of the URL that may be logged. */
    public URI origin() {
        return origin;
    }

    public RecordTemplate path() {
        return path;
    }

    public RecordTemplate query() {
        return query;
    }

    public Stream<Placeholder> placeholders() {
        return Stream.concat(path.placeholders(), query.placeholders());
    }

    /** Whether the path or the query depends on the record. */
    public boolean hasSelectors() {
        return !path.isLiteral() || !query.isLiteral();
    }

    /** Whether it can't be rendered for a record without a value. */
    public boolean needsValue() {
        return placeholders()
                .anyMatch(each -> !each.isOptional() && each.selector().root() == SelectorRoot.VALUE);
    }

    /**
     * The URL for a record.
     *
     * @throws RecordException if a value is missing, or can't be a part of a path
     */
    public URI render(SinkRecord record, ValueWriter values) {
        refuseLostBytes(record);
        String rendered = values.render(path, record, UrlTemplate::segment);
        if (hasDotSegments(rendered)) {
            throw new RecordException("a part of the path would be '.' or '..', which leads to a different path");
        }
        return URI.create(origin + rendered + values.render(query, record, PercentEncoding::ofUrl));
    }

    /**
     * Rejects a value whose bytes a converter has lost by reading them as text, because different keys must not give
     * the same URL.
     */
    private void refuseLostBytes(SinkRecord record) {
        placeholders().forEach(each -> LostBytes.refuse(each.selector(), each.select(record)));
    }

    /** Rejects an empty value, because the path would then mean the parent resource, often a whole collection. */
    private static String segment(String value) {
        if (value.isEmpty()) {
            throw new RecordException("a value in the path is empty, which leads to a different path");
        }
        return PercentEncoding.ofUrl(value);
    }
}
