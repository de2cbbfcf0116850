package io.effectivelyonce.sink.filter;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.sink.selector.IdText;
import io.effectivelyonce.sink.selector.QuotedText;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Selects records by type, according to the options {@code when.from} and {@code when.in}.
 *
 * @param from where a record carries its type
 * @param fallback where a record carries its type if it has none at {@code from}
 * @param in the types for which the condition holds; empty for all records
 * @param acceptsUntyped whether a record without a type is merely skipped, instead of being invalid
 * @param optionsByType for each type, the options of the connector that list it
 * @param acceptsSimilar whether an unlisted type may resemble one of {@code in}
 */
public record TypeCondition(
        Selector from,
        Optional<Selector> fallback,
        Set<String> in,
        boolean acceptsUntyped,
        Map<String, Set<String>> optionsByType,
        boolean acceptsSimilar) {
    /** Ends the documentation of a selector that {@link #of} reads. */
    public static final String INHERITED_SELECTOR =
            " By default it is the header eventType or, without that header, what the connector's when.from selects.";

    public TypeCondition(Selector from, Set<String> in) {
        this(from, Optional.empty(), in, /* acceptsUntyped= */ false, Map.of(), /* acceptsSimilar= */ false);
    }

    /**
     * Reads the condition of a statement or of deletes. If that has no selector, it uses the connector's
     * {@code when.from} for records that lack the default header. That header comes first, because a connector may
     * choose its records by something else, such as a region, and its statements by the header.
     */
    public static TypeCondition of(OptionValues values, String fromKey, String inKey) {
        return of(values, fromKey, inKey, TypeLists.optionsByType(values));
    }

    /** Reads one of many conditions, which share the result of {@link TypeLists#optionsByType}. */
    public static TypeCondition of(
            OptionValues values, String fromKey, String inKey, Map<String, Set<String>> optionsByType) {
        boolean inherits = !values.isSet(fromKey) && values.isSet(EventFilter.FROM);
        return new TypeCondition(
                Selector.parse(values.optional(fromKey).orElse(EventFilter.DEFAULT_FROM)),
                inherits ? Optional.of(Selector.parse(values.text(EventFilter.FROM))) : Optional.empty(),
                Set.copyOf(TypeLists.of(values, inKey)),
                Risk.UNTYPED_RECORDS.isAcceptedIn(values.configured()),
                optionsByType,
                Risk.SIMILAR_TYPES.isAcceptedIn(values.configured()));
    }

    Set<String> optionsListing(String type) {
        return optionsByType.getOrDefault(type, Set.of());
    }

    Selector selectorFor(SinkRecord record) {
        return fallback.isEmpty() || from.select(record).hasValue() ? from : fallback.get();
    }

    /** Returns the record's type; empty if it has none. */
    public Optional<String> typeOf(SinkRecord record) {
        Selector selector = selectorFor(record);
        SelectedValue type = selector.select(record);
        return type.hasValue() ? Optional.of(IdText.ofKind(selector, type)) : Optional.empty();
    }

    /** Returns whether the condition holds. Unlike {@link TypeMatcher}, it accepts a record without a type as false. */
    public boolean chooses(SinkRecord record) {
        return in.isEmpty() || typeOf(record).filter(in::contains).isPresent();
    }

    /** Says which type the record has and where, for the message about a record that the condition doesn't choose. */
    String describe(SinkRecord record) {
        Selector selector = selectorFor(record);
        Optional<String> type = typeOf(record);
        String found = type.map(name -> FilteredTypeLog.isTypeName(name)
                        ? "the type '" + name + "'"
                        : "a string that is not a type name")
                .orElse("no value");
        String precedence = fallback.filter(other -> !other.canonical().equals(selector.canonical()))
                .map(other -> " (that header is read before " + other + ", unless the statement has its own when.from)")
                .orElse("");
        return found + " at " + selector + type.map(QuotedText::hint).orElse("") + precedence;
    }

    /** Says why the condition doesn't choose the record. The result is empty for a tombstone without a type. */
    public Optional<String> whyNotChosen(SinkRecord record) {
        if (in.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> type = typeOf(record);
        if (type.isEmpty() && record.value() != null) {
            return Optional.of("it has no type at " + selectorFor(record));
        }
        return type.filter(name -> !in.contains(name))
                .map(name -> "it has " + describe(record) + ", which is in no when.in");
    }
}
