package io.effectivelyonce.http.config;

import io.effectivelyonce.delivery.template.HeaderList;
import io.effectivelyonce.httpcommon.HeaderSyntax;
import io.effectivelyonce.sink.selector.RecordTemplate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Parses the request headers from {@code headers} and from other sinks' options for headers. Messages never contain a
 * value.
 */
final class HeaderTemplates {
    static final String AUTHORIZATION = "http.headers.authorization";
    static final String CONTENT_TYPE = "http.headers.content.type";
    private static final String ADDITIONAL = "http.headers.additional";
    private static final String SENSITIVE = "sensitive.headers";
    private static final String SENSITIVE_SEPARATOR = "sensitive.header.separator";

    /** Options of other sinks that are read here. */
    static final Set<String> OTHER_SINK_KEYS =
            Set.of(AUTHORIZATION, CONTENT_TYPE, ADDITIONAL, SENSITIVE, SENSITIVE_SEPARATOR);

    static final List<String> WITH_PLACEHOLDERS =
            List.of(RequestOptions.HEADERS, AUTHORIZATION, CONTENT_TYPE, ADDITIONAL, SENSITIVE);

    /** The headers that are reserved for the sink in addition to those of the transport. */
    private static final Set<String> RESERVED =
            Set.of("accept-encoding", "keep-alive", "proxy-authorization", "te", "trailer");

    private final Map<String, String> props;
    private final List<HeaderTemplate> headers = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private final Map<String, String> problems = new TreeMap<>();

    private HeaderTemplates(Map<String, String> props) {
        this.props = props;
        separators(props).forEach(this::addList);
        addSingle(CONTENT_TYPE, "Content-Type");
        addSingle(AUTHORIZATION, "Authorization");
    }

    static HeaderTemplates of(Map<String, String> props) {
        return new HeaderTemplates(props);
    }

    List<HeaderTemplate> headers() {
        return headers;
    }

    /** Whether there is a header with this name. */
    boolean has(String name) {
        return names.contains(name.toLowerCase(Locale.ROOT));
    }

    /** The problems, by the option that causes them. */
    Map<String, String> problems() {
        return problems;
    }

    /** Returns the options that list headers, each with its separator. */
    static Map<String, String> separators(Map<String, String> props) {
        String separator = text(props, RequestOptions.HEADER_SEPARATOR, RequestOptions.DEFAULT_SEPARATOR);
        Map<String, String> lists = new LinkedHashMap<>();
        lists.put(RequestOptions.HEADERS, separator);
        lists.put(SENSITIVE, text(props, SENSITIVE_SEPARATOR, separator));
        lists.put(ADDITIONAL, ",");
        return lists;
    }

    private static String text(Map<String, String> props, String key, String defaultValue) {
        String value = props.getOrDefault(key, "");
        return value.isEmpty() ? defaultValue : value;
    }

    /** Adds the headers of an option that lists several, as in {@code Accept:application/json|X-Tenant:shop}. */
    private void addList(String key, String separator) {
        try {
            HeaderList.split(text(props, key, ""), separator)
                    .forEach(header -> add(key, header.getKey(), header.getValue()));
        } catch (IllegalArgumentException e) {
            problems.put(
                    key, e.getMessage() + (key.equals(ADDITIONAL) ? ", or use headers for values with a comma" : ""));
        }
    }

    /** Adds the header with this name if the option with its value is set. */
    private void addSingle(String key, String name) {
        if (!text(props, key, "").isBlank()) {
            add(key, name, text(props, key, ""));
        }
    }

    private void add(String key, String name, String value) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (!HeaderSyntax.isName(name)) {
            problems.put(key, "has an invalid header name before a colon");
        } else if (HeaderSyntax.belongsToTransport(name) || RESERVED.contains(lower)) {
            problems.put(key, "has the header " + name + ", which only the connector itself can set");
        } else if (!names.add(lower)) {
            problems.put(key, "has the header " + name + " twice; remove one of the two");
        } else {
            try {
                RecordTemplate template = RecordTemplate.parse(value.trim());
                if (!HeaderSyntax.isValue(template.fill(placeholder -> ""))) {
                    problems.put(
                            key,
                            "has a line break or a non-ASCII character in the header " + name
                                    + ", which HTTP headers can't contain");
                }
                headers.add(new HeaderTemplate(name, template));
            } catch (IllegalArgumentException e) {
                problems.put(key, "has a selector in the header " + name + " that can't be parsed: " + e.getMessage());
            }
        }
    }
}
