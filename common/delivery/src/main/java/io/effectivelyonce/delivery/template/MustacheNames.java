package io.effectivelyonce.delivery.template;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.Selector;
import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Reads the names in Mustache tags as placeholders. It replaces the library's look-up, which calls methods of Java
 * objects.
 */
final class MustacheNames implements Mustache.Collector {
    /** A section that writes 4250 as 42.50. */
    static final String CENTS = "format.cents";

    private static final Pattern AMOUNT = Pattern.compile("-?\\d{1,30}");

    /**
     * What finds the value of a tag.
     *
     * @throws IllegalArgumentException if the name isn't a placeholder
     */
    static Mustache.VariableFetcher fetcher(String name) {
        if (name.equals(CENTS)) {
            return (context, same) -> (Mustache.Lambda) MustacheNames::writeCents;
        }
        Placeholder placeholder = Placeholder.parse(name);
        Selector inItem = Selector.parse("item." + placeholder.name());
        return (context, same) -> ((MustacheValue) context).select(placeholder, inItem);
    }

    private static void writeCents(Template.Fragment content, Writer out) throws IOException {
        String cents = content.execute().strip();
        if (!AMOUNT.matcher(cents).matches()) {
            throw new RecordException(
                    "the value in {{#" + CENTS + "}} is not a whole number; write other amounts without that section");
        }
        out.write(new BigDecimal(cents).movePointLeft(2).toPlainString());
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
