package io.effectivelyonce.http.config;

import io.effectivelyonce.sink.selector.TemplateTexts;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigTransformer;

/**
 * Removes API keys from a connector's headers and query parameters, so that they aren't sent to a test service. Any
 * literal text may be a key, so a header or parameter is kept only if its whole value comes from the record.
 */
public final class TestRequests {
    /** A placeholder may contain a question mark or an ampersand, which has no meaning for the URL. */
    private static final Pattern BEFORE_QUERY = Pattern.compile("(?:\\$\\{[^}]*+}|[^?])*+");

    private static final Pattern PARAMETER = Pattern.compile("(?:\\$\\{[^}]*+}|[^&])++");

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
                .filter(parameter -> isFromRecord(TemplateTexts.valueOfParameter(parameter)))
                .collect(Collectors.joining("&"));
        return address.group() + (query.isEmpty() ? "" : "?" + query);
    }

    public static void removeFixedHeaders(Map<String, String> props) {
        props.remove(HeaderTemplates.AUTHORIZATION);
        HeaderTemplates.separators(props)
                .forEach((option, separator) -> props.computeIfPresent(
                        option,
                        (name, list) -> Stream.of(list.split(Pattern.quote(separator)))
                                .filter(TestRequests::mayBeSent)
                                .collect(Collectors.joining(separator))));
    }

    /** The content type stays although it is fixed, because it decides how a body is escaped. */
    private static boolean mayBeSent(String header) {
        String[] nameAndValue = header.split(":", 2);
        if (nameAndValue.length < 2 || hasReference(header)) {
            return false;
        }
        return nameAndValue[0].strip().equalsIgnoreCase("Content-Type") || isFromRecord(nameAndValue[1].strip());
    }

    private static boolean isFromRecord(String value) {
        return TemplateTexts.hasNoFixedText(value) && !hasReference(value);
    }

    private static boolean hasReference(String text) {
        return ConfigTransformer.DEFAULT_PATTERN.matcher(text).find();
    }
}
