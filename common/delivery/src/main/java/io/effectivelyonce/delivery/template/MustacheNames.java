package io.effectivelyonce.delivery.template;

import com.samskivert.mustache.Mustache;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.Selector;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Resolves the names in Mustache tags as placeholders. It replaces the library's own lookup, which calls methods of
 * Java objects.
 */
final class MustacheNames implements Mustache.Collector {
    private final Markup markup;

    MustacheNames(Markup markup) {
        this.markup = markup;
    }

    /**
     * Returns what finds the value of a tag. A name such as {@code format.date} means the section that formats.
     *
     * @throws IllegalArgumentException if the name isn't a placeholder
     */
    Mustache.VariableFetcher fetcher(String name) {
        Optional<Format> format = Format.ofTag(name);
        Placeholder placeholder = Placeholder.parse(name);
        Selector itemField = Selector.parse("item." + placeholder.name());
        return (context, same) -> {
            if (!(context instanceof MustacheValue outer)) {
                throw new RecordException(
                        "{{" + placeholder.name()
                                + "}} is within {{#-index}}, which is a number and has no fields; move the tag out of that section");
            }
            if (format.isEmpty()) {
                return outer.select(placeholder, itemField);
            }
            // A stored request may have been made with the field in place of the section, and must not get another
            // body under its idempotency key. No request has been made with a field in place of format.cents.
            if (format.get() != Format.CENTS && outer.has(placeholder, itemField)) {
                throw new RecordException("{{#" + name + "}} is ambiguous, because the record has a field of that"
                        + " name; write {{#value." + name + "}} for the field, or rename the field to use the format");
            }
            return new FormatSection(format.get(), markup, outer);
        };
    }

    @Override
    public Mustache.VariableFetcher createFetcher(Object context, String name) {
        return fetcher(name);
    }

    /** Null tells the library to render the section once. */
    @Override
    public Iterator<?> toIterator(Object value) {
        return value instanceof MustacheValue selected ? selected.elements().orElse(null) : null;
    }

    @Override
    public <K, V> Map<K, V> createFetcherCache() {
        return new ConcurrentHashMap<>();
    }
}
