package io.effectivelyonce.http.config;

import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigTransformer;

/**
 * Keeps the keys in a connector's headers and queries from the service of a test. Any fixed text may be a key, so a
 * header or a parameter stays only if it takes its value from the record.
 */
public final class TestRequests {
    /** A placeholder may contain a question mark or an ampersand, which has no meaning for the URL. */
    private static final Pattern BEFORE_QUERY = Pattern.compile("(?:\\$\\{[^}]*+}|[^?])*+");

    private static final Pattern PARAMETER = Pattern.compile("(?:\\$\\{[^}]*+}|[^&])++");

    /** The type decides how a body is escaped. */
    private static final Pattern CONTENT_TYPE = Pattern.compile("(?i)\\s*content-type\\s*:[^$]*");

    private TestRequests() {}

    public static String withoutFixedParameters(String url) {
        Matcher address = BEFORE_QUERY.matcher(url);
        if (!address.lookingAt() || address.end() == url.length()) {
            return url;
        }
        String query = PARAMETER
                .matcher(url.substring(address.end() + 1))
                .results()
                .map(MatchResult::group)
                .filter(TestRequests::isFromRecord)
                .collect(Collectors.joining("&"));
        return address.group() + (query.isEmpty() ? "" : "?" + query);
    }

    public static void removeFixedHeaders(Map<String, String> props) {
        props.remove(HeaderTemplates.AUTHORIZATION);
        HeaderTemplates.separators(props)
                .forEach((option, separator) -> props.computeIfPresent(
                        option,
                        (name, list) -> Stream.of(list.split(Pattern.quote(separator)))
                                .filter(header -> isFromRecord(header)
                                        || CONTENT_TYPE.matcher(header).matches())
                                .collect(Collectors.joining(separator))));
    }

    private static boolean isFromRecord(String text) {
        return text.contains("${")
                && !ConfigTransformer.DEFAULT_PATTERN.matcher(text).find();
    }
}
