package io.effectivelyonce.site.figures;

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
 * The parts of pages that hold measured figures. Each stands between {@code <!-- figures: NAME -->} and {@code <!-- end
 * -->}, in its page and in a template. There {@code {jdbc/claims}} stands for that value of the report {@code jdbc},
 * and {@code {jdbc/claims : jdbc/events}} for the quotient of two values. A path that ends with {@code ?} may be
 * missing from its report, and its line is then left out.
 */
final class FigureBlocks {
    private static final Pattern BLOCK = Pattern.compile("<!-- figures: (\\S+) -->\n.*?<!-- end -->\n", Pattern.DOTALL);
    private static final Pattern FIGURE = Pattern.compile("\\{([a-z-]+/[^}]+?)(?: : ([^}]+))?}");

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
        String measured = template.lines().filter(this::isMeasured).collect(Collectors.joining("\n", "", "\n"));
        return FIGURE.matcher(measured)
                .replaceAll(figure -> Matcher.quoteReplacement(
                        figure.group(2) == null ? text(figure.group(1)) : quotient(figure.group(1), figure.group(2))));
    }

    private boolean isMeasured(String line) {
        return FIGURE.matcher(line)
                .results()
                .map(figure -> figure.group(1))
                .noneMatch(path -> path.endsWith("?") && find(path).isMissingNode());
    }

    private String text(String path) {
        JsonNode value = value(path);
        if (!value.isFloatingPointNumber()) {
            return value.asText();
        }
        // A report stores counts as decimals too.
        return value.canConvertToExactIntegral()
                ? printed(value.asDouble()).replaceFirst("[.]0$", "")
                : printed(value.asDouble());
    }

    /** Divides the rounded values, so that a reader who divides the printed numbers gets the same result. */
    private String quotient(String dividend, String divisor) {
        return printed(rounded(value(dividend).asDouble()).doubleValue()
                / rounded(value(divisor).asDouble()).doubleValue());
    }

    private JsonNode find(String path) {
        int slash = path.indexOf('/');
        return reports.apply(path.substring(0, slash)).at(path.substring(slash).replace("?", ""));
    }

    private JsonNode value(String path) {
        JsonNode value = find(path);
        if (!value.isValueNode()) {
            throw new IllegalArgumentException("The recorded run has no " + path);
        }
        return value;
    }

    private static String printed(double number) {
        BigDecimal rounded = rounded(number);
        return String.format(Locale.ROOT, "%,." + Math.max(0, rounded.scale()) + "f", rounded);
    }

    /** No measurement here is good for more digits. */
    private static BigDecimal rounded(double number) {
        return BigDecimal.valueOf(number).round(new MathContext(number < 100 ? 2 : 3));
    }
}
