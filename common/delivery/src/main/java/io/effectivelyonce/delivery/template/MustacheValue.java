package io.effectivelyonce.delivery.template;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The value of a Mustache tag, which is also the context of the tags in its section.
 *
 * <p>In <code>{{#lines}}{{sku}} {{value.currency}}{{/lines}}</code>, each element of {@code lines} is in turn the item,
 * and {@code sku} and {@code value.currency} are inner tags. The name {@code sku} is short, which means that it lacks a
 * root such as {@code value}, so it means a field of the item. The methods receive each inner tag in two forms:
 * {@code innerTag} selects from the record, and {@code itemField} selects the same name from the item.
 *
 * @param found what {@code tag} has selected
 * @param item the object of the innermost section that has one; missing outside of such sections
 * @param section the innermost section that applies a format to this tag, as opposed to one that repeats or tests a
 *     value
 * @param passes how often the loops of this rendering have repeated their content
 */
record MustacheValue(
        RecordFormatter formatter,
        Placeholder tag,
        SelectedValue found,
        SelectedValue item,
        Optional<FormatSection> section,
        AtomicLong passes) {
    /** Nested loops that write little would otherwise keep the task busy for hours. */
    private static final long MAX_PASSES = 50_000_000;

    private static final Placeholder WHOLE_VALUE = Placeholder.parse("value");

    static MustacheValue of(RecordFormatter formatter) {
        return new MustacheValue(
                formatter,
                WHOLE_VALUE,
                SelectedValue.of(
                        formatter.record().valueSchema(), formatter.record().value()),
                SelectedValue.missing(),
                Optional.empty(),
                new AtomicLong());
    }

    /** Returns this value as the context of the tags that a section formats. */
    MustacheValue within(FormatSection inner) {
        return new MustacheValue(formatter, tag, found, item, Optional.of(inner), passes);
    }

    /** Returns whether the record has the field that a tag within this one names. */
    boolean has(Placeholder innerTag, Selector itemField) {
        try {
            return find(innerTag, itemField).present();
        } catch (RecordException e) { // the value has no fields at all
            return false;
        }
    }

    /** The value of a tag within this one. */
    MustacheValue select(Placeholder innerTag, Selector itemField) {
        SelectedValue selected = innerTag.orDefault(JsonNulls.unwrap(find(innerTag, itemField)));
        if (!selected.present() && innerTag.isRequired()) {
            throw missingField(innerTag, itemField);
        }
        boolean isObject = selected.value() instanceof Map || selected.value() instanceof Struct;
        return new MustacheValue(formatter, innerTag, selected, isObject ? selected : item, section, passes);
    }

    /** Returns the error for a required tag whose field is missing, with the most specific advice that applies. */
    private RecordException missingField(Placeholder innerTag, Selector itemField) {
        SinkRecord record = formatter.record();
        String name = "{{" + innerTag.name() + "}}";
        Optional<String> similarField =
                itemField.nearMiss(record, item).or(() -> innerTag.selector().nearMiss(record, item));
        if (similarField.isPresent()) {
            return new RecordException(name + " is missing; " + similarField.get());
        }
        if (innerTag.name().startsWith(Format.PREFIX)) {
            return Format.missingField(innerTag.name());
        }
        String jsonHint = item.present() ? "" : tag.selector().jsonHint(found.value());
        if (!jsonHint.isEmpty()) {
            return new RecordException(name + " is missing in its section" + jsonHint);
        }
        return new RecordException(
                name + " is missing; change the producer to write the field, or add a question mark to its name"
                        + " if it may be missing"
                        + (item.present() && innerTag.isShort()
                                ? ". For a field outside of this section write " + innerTag.selector()
                                : ""));
    }

    /**
     * Looks in the item first. A short name that the item lacks is missing, although Mustache would take it from the
     * enclosing object, because that would print an order's price on its line.
     */
    private SelectedValue find(Placeholder innerTag, Selector itemField) {
        SelectedValue ofItem = itemField.select(formatter.record(), item);
        boolean meansItem =
                item.present() && innerTag.isShort() && !innerTag.name().equals(ValueWriter.EVENT_ID);
        if (meansItem && !ofItem.present() && !innerTag.isRequired()) {
            itemField.requireFields(formatter.record(), item);
        }
        return ofItem.present() || meansItem
                ? ofItem
                : formatter.values().selectForMustache(innerTag, formatter.record());
    }

    /**
     * What a section repeats for: the elements of a list, and an empty list for null, false and an empty string. Any
     * other value yields an empty {@code Optional}, and its section is written once.
     */
    Optional<Iterator<MustacheValue>> elements() {
        boolean isOneOf = found.schema() != null && UnionStructs.isOneOf(found.schema());
        SelectedValue repeated = isOneOf ? UnionStructs.unwrap(found) : found;
        Object value = repeated.value();
        if (value instanceof List<?> list) {
            Schema schema = repeated.schema() == null ? null : repeated.schema().valueSchema();
            return Optional.of(list.stream()
                    .map(element -> pass(JsonNulls.unwrap(SelectedValue.of(schema, element))))
                    .iterator());
        }
        return value == null || value.equals(false) || value.equals("")
                ? Optional.of(Collections.emptyIterator())
                : Optional.empty();
    }

    private MustacheValue pass(SelectedValue element) {
        if (passes.incrementAndGet() > MAX_PASSES) {
            throw new RecordException("the loops would repeat more than " + MAX_PASSES
                    + " times; shorten the record's lists, or don't nest loops over long lists");
        }
        return new MustacheValue(formatter, tag, element, element, section, passes);
    }

    String text(ValueWriter values) {
        if (found.hasValue()) {
            return values.text(() -> "{{" + tag.name() + "}}", found);
        }
        if (tag.isOptional()) {
            return "";
        }
        throw ValueWriter.isNull("{{" + tag.name() + "}}", "{{" + tag.name() + "?}}");
    }
}
