package io.effectivelyonce.delivery.template;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.io.IOException;
import java.io.Writer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One use of a section that formats its content, as in <code>{{#format.money}}{{total}}{{/format.money}}</code>. The
 * tags within it are not escaped, and the outermost such section escapes its result, so each value is escaped exactly
 * once.
 *
 * <p>A <em>tag</em> is a placeholder such as <code>{{total}}</code>. Sections can be nested: <code>format.cents</code>
 * within <code>format.money</code> first turns 4250 into 42.50, which the outer section then formats.
 */
final class FormatSection implements Mustache.Lambda {
    private static final int PLACES_OF_CENTS = 2;

    private final Format format;
    private final Markup markup;

    /**
     * The value around this section. Its {@code section()} is the formatting section that encloses this one, if any.
     */
    private final MustacheValue context;

    /** The tags that have been written within this section, each once however often a loop repeats it. */
    private final Set<Placeholder> tags = new LinkedHashSet<>();

    /**
     * The values of the tags that are directly inside this section, keyed by their rendered strings. If the content is
     * one of these strings, the value's type determines how it is parsed as a date or time.
     */
    private final Map<String, SelectedValue> valuesByText = new HashMap<>();

    FormatSection(Format format, Markup markup, MustacheValue context) {
        this.format = format;
        this.markup = markup;
        this.context = context;
    }

    /** Returns the text of a tag within this section, and remembers the tag. */
    String textOf(MustacheValue tag) {
        tags.add(tag.tag());
        SelectedValue value = UnionStructs.unwrap(tag.found());
        if ((format == Format.DATE || format == Format.DATETIME) && value.value() instanceof List<?> parts) {
            return TemplateTimes.textOf(parts);
        }
        String text = tag.text(context.formatter().values().readable());
        valuesByText.put(text, value);
        return text;
    }

    @Override
    public void execute(Template.Fragment fragment, Writer out) throws IOException {
        // For each tag in the section, the library calls textOf through TagWriter. That fills tags and
        // valuesByText.
        String content = LimitedText.toFormat(text -> fragment.execute(context.within(this), text));
        context.section().ifPresent(outer -> outer.tags.addAll(tags));
        if (content.isBlank() && mayBeEmpty()) {
            return;
        }
        try {
            String formatted = format(content);
            out.write(context.section().isPresent() ? formatted : markup.escape(formatted));
        } catch (RecordException e) {
            throw e.withContext(tags.stream()
                    .map(inner -> "{{" + inner.name() + "}}")
                    .distinct()
                    .collect(Collectors.joining("", "{{#" + format.tag() + "}}", "")));
        }
    }

    /**
     * Whether blank content yields an empty string instead of an error, which it does if all tags in it are optional.
     * Cents outside of any other formatting section are the exception, because an email would otherwise go out without
     * its amount.
     */
    private boolean mayBeEmpty() {
        return (format != Format.CENTS || context.section().isPresent())
                && tags.stream().noneMatch(Placeholder::isRequired);
    }

    private String format(String content) {
        RecordFormatter formatter = context.formatter();
        String text = content.strip();
        SelectedValue value = valuesByText.getOrDefault(text, SelectedValue.ofText(text));
        return switch (format) {
            case CENTS -> RecordFormatter.cents(text, placesOfCents());
            case MONEY -> formatter.money(text);
            case NUMBER -> formatter.number(text);
            case DATE -> formatter.time(text, value, RecordFormatter.DATE);
            case DATETIME -> formatter.time(text, value, RecordFormatter.DATE_AND_TIME);
            case URL -> PercentEncoding.ofUrl(content);
        };
    }

    /** Money is counted in its currency's smallest unit (ISO 4217), so 4250 is 42.50 euros, but 4,250 yen. */
    private int placesOfCents() {
        boolean isMoney =
                context.section().filter(outer -> outer.format == Format.MONEY).isPresent();
        return isMoney ? context.formatter().currency().getDefaultFractionDigits() : PLACES_OF_CENTS;
    }
}
