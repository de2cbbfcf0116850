package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.delivery.template.FormatOptions;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.delivery.template.MustacheTemplate;
import io.effectivelyonce.sink.selector.ForeignPlaceholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options for Mustache templates, whose results are placed in the body. */
final class TemplateOptions {
    /** A tag, which an email address in angle brackets is not, or a field for HTML with text before a placeholder. */
    private static final Pattern MARKUP =
            Pattern.compile("(?i)</?[a-z][a-z0-9]*(\\s[^<>]*)?/?>|html\\w*(\"\\s*:\\s*\"|=)[^\"&]+\\$\\{");

    private static final Pattern UNESCAPED = Pattern.compile("\\$\\{(?!template\\.html})");

    private static final Pattern MUSTACHE_TAG = Pattern.compile("\\{\\{[^{}]++}}");

    private TemplateOptions() {}

    static void define(OptionGroup group) {
        add(group, Markup.HTML, "A Mustache template for HTML or XML. Values are escaped.");
        add(group, Markup.TEXT, "A Mustache template for plain text. Values are not escaped.");
        add(group, Markup.JSON, "A Mustache template for a JSON value, such as a list with renamed fields.");
        FormatOptions.define(group);
    }

    private static void add(OptionGroup group, Markup markup, String documentation) {
        group.text(
                markup.option(),
                Importance.MEDIUM,
                documentation + " The result replaces ${" + markup.option() + "} in request.body.");
    }

    /** Returns all options whose text is filled with values of the record. */
    static List<String> withPlaceholders(OptionValues values) {
        List<String> options = new ArrayList<>(HeaderTemplates.WITH_PLACEHOLDERS);
        options.addAll(List.of(
                RequestOptions.URL, RequestOptions.BODY, TableOptions.RECONCILE_URL, TableOptions.RECONCILE_TEXT));
        options.addAll(FormatOptions.ALL);
        options.addAll(MustacheTemplate.keys(values));
        return options;
    }

    static void check(OptionValues values, OptionRules rules) {
        FormatOptions.check(values, rules);
        for (Markup markup : Markup.values()) {
            String option = markup.option();
            MustacheTemplate.check(markup, values, rules);
            if (values.isSet(option) && !values.text(RequestOptions.BODY).contains("${" + option)) {
                rules.refuse(
                        option,
                        "has no effect; write ${" + option + "} in " + RequestOptions.BODY
                                + " where its result belongs");
            }
        }
        checkUnfilledPlaceholders(values, rules);
    }

    private static void checkUnfilledPlaceholders(OptionValues values, OptionRules rules) {
        for (String option : withPlaceholders(values)) {
            if (!option.startsWith("template.")
                    && MUSTACHE_TAG.matcher(values.text(option)).find()) {
                rules.reportRisk(
                        option,
                        Risk.LITERAL_PLACEHOLDERS,
                        option + " has a tag with {{, which is sent literally; write ${value.name} for {{name}}");
            }
            foreignPlaceholders(option, values.text(option)).check(option, values.text(option), rules);
        }
        for (String option : List.of(RequestOptions.PREFIX, RequestOptions.SUFFIX)) {
            if (values.text(option).contains("${")
                    || MUSTACHE_TAG.matcher(values.text(option)).find()) {
                rules.reportRisk(
                        option,
                        Risk.LITERAL_PLACEHOLDERS,
                        option + " takes no placeholders; write the whole body in " + RequestOptions.BODY
                                + ", as in {\"id\": \"${key}\", \"data\": \"${value}\"}");
            }
        }
    }

    /** Returns the placeholders of other tools that this option would send unfilled. */
    static ForeignPlaceholders foreignPlaceholders(String option, String text) {
        if (option.startsWith("template.") && !FormatOptions.ALL.contains(option)) {
            return ForeignPlaceholders.MUSTACHE;
        }
        boolean isGraphQl =
                option.equals(RequestOptions.BODY) && (text.contains("\"query\"") || text.startsWith("mutation"));
        return isGraphQl ? ForeignPlaceholders.GRAPHQL : ForeignPlaceholders.TEXT;
    }

    /** A warning if the body puts values into markup. */
    static Optional<String> warning(OptionValues values) {
        String body = values.text(RequestOptions.BODY);
        if (!MARKUP.matcher(body).find() || !UNESCAPED.matcher(body).find()) {
            return Optional.empty();
        }
        return Optional.of(RequestOptions.BODY
                + " has HTML or XML, and its values are not escaped for that, so a customer's text can"
                + " become markup. Move the markup to template.html, with {{value.name}} for ${value.name}, and write"
                + " ${template.html} in its place");
    }
}
