package io.effectivelyonce.cli.sink;

import io.effectivelyonce.sink.selector.TemplateTexts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.types.Password;

/**
 * Masks each query parameter of a URL whose configured value contains literal text, because that text may be an API
 * key.
 */
final class QueryMasker {
    /**
     * Matches a parameter, whose text is the group, or skips a placeholder. An ampersand can begin the first parameter,
     * because the question mark may be in the value of a config provider.
     */
    private static final Pattern PARAMETER = Pattern.compile("(?<=[?&])((?:\\$\\{[^}]*+}|[^&])++)|\\$\\{[^}]*+}");

    private QueryMasker() {}

    /** @param url a request's URL, in which references have already replaced the values of config providers */
    static String mask(String url, List<String> configuredUrls) {
        Map<String, Boolean> mayShowByName = new HashMap<>();
        configuredUrls.stream()
                .flatMap(configured -> PARAMETER.matcher(configured.strip()).results())
                .map(found -> found.group(1))
                .filter(Objects::nonNull)
                .forEach(parameter -> mayShowByName.merge(
                        nameOf(parameter),
                        TemplateTexts.hasNoFixedText(TemplateTexts.valueOfParameter(parameter)),
                        Boolean::logicalAnd));
        return PARAMETER.matcher(url).replaceAll(found -> Matcher.quoteReplacement(shown(found, mayShowByName)));
    }

    private static String shown(MatchResult found, Map<String, Boolean> mayShowByName) {
        String parameter = found.group(1);
        return parameter == null || mayShowByName.getOrDefault(nameOf(parameter), false)
                ? found.group()
                : nameOf(parameter) + Password.HIDDEN;
    }

    /** Returns the name with its equals sign, or an empty text if the parameter has no fixed name. */
    private static String nameOf(String parameter) {
        return parameter.substring(
                0,
                parameter.length() - TemplateTexts.valueOfParameter(parameter).length());
    }
}
