package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.sink.selector.SelectedValue;

/**
 * Checks for an argument that means something different at its position in the statement than it would in a Java
 * application. The checks are chosen when a session begins, so that an ordinary parameter adds no cost per record.
 */
@FunctionalInterface
public interface ArgumentCheck {
    ArgumentCheck NONE = argument -> {};

    /**
     * Never changes the value.
     *
     * @throws io.effectivelyonce.sink.RecordException if the value can't have been meant
     */
    void check(SelectedValue argument);

    @SuppressWarnings("ReferenceEquality") // NONE is a sentinel
    default ArgumentCheck and(ArgumentCheck other) {
        if (this == NONE || other == NONE) {
            return this == NONE ? other : this;
        }
        return argument -> {
            check(argument);
            other.check(argument);
        };
    }
}
