package io.effectivelyonce.site;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The parts of pages that hold measured figures. Each stands between {@code <!-- figures: NAME -->} and {@code <!-- end -->}, in its page
 * and in a template. There {@code {jdbc/ratios/vs_peer_tuned}} stands for that value of the report {@code jdbc}.
 */
final class FigureBlocks {
    private static final Pattern BLOCK = Pattern.compile("<!-- figures: (\\S+) -->\n.*?<!-- end -->\n", Pattern.DOTALL);
    private static final Pattern FIGURE = Pattern.compile("\\{([a-z-]+)(/[^}]+)}");

    private final Map<String, String> templates;
    private final Function<String, JsonNode> reports;

    FigureBlocks(String template, Function<String, JsonNode> reports) {
        this.templates = BLOCK.matcher(template)
                .results()
                .collect(Collectors.toMap(block -> block.group(1), block -> block.group()));
        this.reports = reports;
    }

    /** The page with each of its blocks written from the reports. */
    String renew(String page) {
        return BLOCK.matcher(page).replaceAll(block -> {
            String template =
                    Objects.requireNonNull(templates.get(block.group(1)), "The template lacks " + block.group(1));
            return Matcher.quoteReplacement(filled(template));
        });
    }

    private String filled(String template) {
        return FIGURE.matcher(template).replaceAll(figure -> {
            JsonNode value = reports.apply(figure.group(1)).at(figure.group(2));
            if (!value.isValueNode()) {
                throw new IllegalArgumentException("The recorded run has no " + figure.group());
            }
            return Matcher.quoteReplacement(value.isFloatingPointNumber() ? rounded(value.asDouble()) : value.asText());
        });
    }

    /** No measurement here is good for more digits. */
    private static String rounded(double number) {
        BigDecimal rounded = BigDecimal.valueOf(number).round(new MathContext(number < 100 ? 2 : 3));
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
    }
}
