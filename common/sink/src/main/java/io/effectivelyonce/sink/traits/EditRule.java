package io.effectivelyonce.sink.traits;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Names options that decide the IDs of events, their versions, or the address of what a sink has stored.
 *
 * @param applies tells whether an edit of one of the options does the harm; it is asked only after such an edit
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
