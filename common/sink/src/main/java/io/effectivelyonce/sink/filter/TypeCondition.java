package io.effectivelyonce.sink.filter;

import io.effectivelyonce.sink.selector.IdText;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Chooses records by their type: the options {@code when.from} and {@code when.in}.
 *
 * @param from where a record carries its type
 * @param in the types for which the condition holds; empty for all records
 */
public record TypeCondition(Selector from, Set<String> in) {
    /** Returns the record's type; empty if it has none. */
    public Optional<String> typeOf(SinkRecord record) {
        SelectedValue type = from.select(record);
        return type.hasValue() ? Optional.of(IdText.ofKind(from, type)) : Optional.empty();
    }
}
