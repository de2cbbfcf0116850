package io.effectivelyonce.delivery.template;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import com.samskivert.mustache.Template;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.json.JsonText;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A template with loops, conditions and escaping. Its result is a value for the other templates, so each escapes only
 * for the format that it produces.
 */
public final class MustacheTemplate {
    private final Markup markup;
    private final LocalizedOption<Template> variants;
    private final FormatOptions formats;
    private final TextDirection directionWithoutSuffix;

    private MustacheTemplate(Markup markup, OptionValues values, FormatOptions formats) {
        this.markup = markup;
        this.variants = new LocalizedOption<>(values, markup.option(), text -> parse(markup, text));
        this.formats = formats;
        this.directionWithoutSuffix = TextDirection.of(values.text(markup.option()));
    }

    /** Checks the option of a template, and its variants for locales. */
    public static void check(Markup markup, OptionValues values, OptionRules rules) {
        LocalizedOption.check(values, rules, markup.option(), text -> parse(markup, text));
    }

    /** Returns the names of all options with a template, including the configured variants. */
    public static List<String> keys(OptionValues values) {
        return Arrays.stream(Markup.values())
                .flatMap(markup -> LocalizedOption.keys(values, markup.option()).stream())
                .toList();
    }

    /**
     * Parses a template.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    private static Template parse(Markup markup, String text) {
        MustacheNames names = new MustacheNames(markup);
        TagWriter tags = new TagWriter(markup);
        // A byte order mark is invisible in text and in HTML, but invalid in JSON.
        String source = markup == Markup.JSON ? TemplateEncoding.withoutByteOrderMark(text) : text;
        MustacheValidator.checkDepth(source);
        try {
            Template template = Mustache.compiler()
                    .standardsMode(true)
                    .withCollector(names)
                    .withFormatter(tags)
                    .withEscaper(tags)
                    .compile(source);
            template.visit(new MustacheValidator(names));
            return template;
        } catch (MustacheException e) {
            throw new IllegalArgumentException("is not a valid Mustache template: " + e.getMessage());
        }
    }

    /** The text for a record, or for JSON the value that the text describes. */
    public SelectedValue render(SinkRecord record, ValueWriter values) {
        Optional<Locale> locale = formats.locale(record, values);
        LocalizedOption.Variant<Template> variant = variants.choose(locale);
        TextDirection direction =
                variant.option().equals(markup.option()) ? directionWithoutSuffix : TextDirection.OF_LOCALE;
        RecordFormatter formatter =
                new RecordFormatter(record, values, formats, locale.orElse(FormatOptions.DEFAULT_LOCALE), direction);
        try {
            String text = LimitedText.of(out -> variant.value().execute(MustacheValue.of(formatter), out));
            return markup == Markup.JSON ? SelectedValue.of(null, JsonObjects.value(text)) : SelectedValue.ofText(text);
        } catch (MustacheException.Context e) {
            throw e.getCause() instanceof RecordException invalid
                    ? invalid.withContext(variant.option() + ", line " + e.lineNo)
                    : e;
        } catch (RecordException e) {
            throw e.withContext(variant.option());
        } catch (StreamConstraintsException e) {
            throw new RecordException(
                    "the result of " + variant.option() + " " + JsonText.problem(e) + "; correct the record");
        } catch (IOException e) {
            throw new RecordException(variant.option()
                    + " doesn't produce valid JSON; put quotes around text, as in \"{{name}}\", and separate"
                    + " elements with {{^-last}},{{/-last}}");
        }
    }

    /** The templates that are set, by their options. */
    public static Map<String, MustacheTemplate> byOption(OptionValues values, FormatOptions formats) {
        return Arrays.stream(Markup.values())
                .filter(markup -> !values.text(markup.option()).isEmpty())
                .collect(Collectors.toMap(Markup::option, markup -> new MustacheTemplate(markup, values, formats)));
    }
}
