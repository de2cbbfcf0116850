package io.effectivelyonce.delivery.template;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.MustacheException;
import com.samskivert.mustache.Template;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.JsonObjects;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A template with loops, conditions and escaping. Its result is a value for the other templates, so each escapes only
 * for its own format.
 */
public final class MustacheTemplate {
    private final Markup markup;
    private final Template template;

    private MustacheTemplate(Markup markup, Template template) {
        this.markup = markup;
        this.template = template;
    }

    /**
     * Parses a template.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why
     */
    public static MustacheTemplate parse(Markup markup, String text) {
        try {
            Template template = Mustache.compiler()
                    .standardsMode(true)
                    .withCollector(new MustacheNames())
                    .withFormatter(
                            value -> value instanceof MustacheValue selected ? selected.text() : value.toString())
                    .withEscaper(markup::escape)
                    .compile(text);
            template.visit(new MustacheValidator());
            return new MustacheTemplate(markup, template);
        } catch (MustacheException e) {
            throw new IllegalArgumentException("is not a valid Mustache template: " + e.getMessage());
        } catch (IndexOutOfBoundsException e) { // how the library reports {{}}
            throw new IllegalArgumentException("has a tag without a name; write it as in {{value.name}}");
        }
    }

    /** The text for a record, or for JSON the value that the text describes. */
    public SelectedValue render(SinkRecord record, ValueWriter values) {
        try {
            String text = template.execute(MustacheValue.of(record, values));
            return markup == Markup.JSON ? SelectedValue.of(null, JsonObjects.value(text)) : SelectedValue.ofText(text);
        } catch (MustacheException.Context e) {
            throw e.getCause() instanceof RecordException invalid
                    ? invalid.withContext(markup.option() + ", line " + e.lineNo)
                    : e;
        } catch (RecordException e) {
            throw e.withContext(markup.option());
        } catch (IOException e) {
            throw new RecordException(
                    markup.option() + " doesn't give valid JSON; put quotes around text, as in \"{{name}}\", and"
                            + " separate elements with {{^-last}},{{/-last}}");
        }
    }

    /** The templates that are set, by their options. */
    public static Map<String, MustacheTemplate> byOption(OptionValues values) {
        return Arrays.stream(Markup.values())
                .filter(markup -> !values.text(markup.option()).isEmpty())
                .collect(Collectors.toMap(
                        Markup::option, markup -> MustacheTemplate.parse(markup, values.text(markup.option()))));
    }
}
