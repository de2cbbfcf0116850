package io.effectivelyonce.sink.selector;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Text with {@linkplain Placeholder placeholders}, as in {@code orders-${region}-${timestamp.yyyy-MM}}. The syntax is
 * the same in all sinks; each sink decides how the values are formatted.
 */
public record RecordTemplate(List<Part> parts) {
    /** A part of a template is either literal text or a placeholder. */
    public sealed interface Part permits Text, Placeholder {}

    /** Text that is the same for all records. */
    public record Text(String text) implements Part {}

    public RecordTemplate {
        parts = List.copyOf(parts);
    }

    /**
     * Parses a template.
     *
     * @throws IllegalArgumentException if it can't be parsed; the message contains only its placeholders
     */
    public static RecordTemplate parse(String template) {
        List<Part> parts = new ArrayList<>();
        int at = 0;
        for (int open = template.indexOf("${"); open >= 0; open = template.indexOf("${", at)) {
            int close = template.indexOf('}', open);
            if (close < 0) {
                throw new IllegalArgumentException("'${' at position " + (open + 1) + " is not closed");
            }
            parts.add(new Text(template.substring(at, open)));
            parts.add(Placeholder.parse(template.substring(open + 2, close)));
            at = close + 1;
        }
        parts.add(new Text(template.substring(at)));
        parts.removeIf(new Text("")::equals);
        return new RecordTemplate(parts);
    }

    public Stream<Placeholder> placeholders() {
        return parts.stream().filter(Placeholder.class::isInstance).map(Placeholder.class::cast);
    }

    /** Returns whether the text is the same for every record. */
    public boolean isLiteral() {
        return placeholders().findAny().isEmpty();
    }

    /** Returns the placeholder if the template consists of exactly one placeholder. */
    public Optional<Placeholder> single() {
        return parts.size() == 1 && parts.get(0) instanceof Placeholder only ? Optional.of(only) : Optional.empty();
    }

    /** Returns the text with each placeholder replaced. */
    public String fill(Function<Placeholder, String> values) {
        StringBuilder filled = new StringBuilder();
        for (Part part : parts) {
            filled.append(part instanceof Text text ? text.text() : values.apply((Placeholder) part));
        }
        return filled.toString();
    }

    /** Leaves out the text, which may be a secret. */
    @Override
    public String toString() {
        return "template with " + placeholders().toList();
    }
}
