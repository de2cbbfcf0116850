package io.effectivelyonce.delivery.template;

import com.samskivert.mustache.Mustache;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.Selector;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads the names in Mustache tags as placeholders. It replaces the library's look-up, which calls methods of Java
 * objects.
 */
final class MustacheNames implements Mustache.Collector {
    private final Markup markup;

    MustacheNames(Markup markup) {
        this.markup = markup;
    }

    /**
     * What finds the value of a tag. A field such as {@code format.date} comes before the section of that name, because
     * released templates mean the field. Only {@code format.cents} has always been a section.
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
            if (format.isPresent() && (format.get() == Format.CENTS || !outer.has(placeholder, itemField))) {
                return new FormatSection(format.get(), markup, outer);
            }
            return outer.select(placeholder, itemField);
        };
    }

    @Override
    public Mustache.VariableFetcher createFetcher(Object context, String name) {
        return fetcher(name);
    }

    /** Null tells the library to render the section once. */
    @Override
    public Iterator<?> toIterator(Object value) {
        return value instanceof MustacheValue selected
                ? selected.elements().map(List::iterator).orElse(null)
                : null;
    }

    @Override
    public <K, V> Map<K, V> createFetcherCache() {
        return new ConcurrentHashMap<>();
    }
}
