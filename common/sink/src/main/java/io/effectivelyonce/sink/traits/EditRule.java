package io.effectivelyonce.sink.traits;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * A rule about changes to options that determine event IDs, versions, or the location of a sink's stored state.
 *
 * @param applies tests whether a change to one of the options is harmful; it is called only after such a change
 */
public record EditRule(Harm harm, BooleanSupplier applies, List<String> options) {
    public EditRule(Harm harm, BooleanSupplier applies, String... options) {
        this(harm, applies, List.of(options));
    }

    /** Returns the edited options of this rule if their edit does the harm, and otherwise none. */
    public List<String> harmfulOptions(Predicate<String> isEdited) {
        List<String> edited = options.stream().filter(isEdited).toList();
        return !edited.isEmpty() && applies.getAsBoolean() ? edited : List.of();
    }
}
