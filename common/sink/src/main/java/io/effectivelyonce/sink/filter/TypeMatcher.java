package io.effectivelyonce.sink.filter;

import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.selector.Selector;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Matches the types of records against the list in one option. It fails the task if the list contains a different
 * spelling of a record's type, because all such records would otherwise be silently skipped. Only the task thread uses
 * this class.
 */
public final class TypeMatcher {
    private static final int MAX_CACHED_TYPES = 1_000;

    /** So many records of a topic in a row without a type show that the connector is at fault, and not the records. */
    private static final int UNTYPED_TO_STOP = 100;

    private final String option;
    private final TypeCondition condition;

    /** Caches the unlisted types that resemble no listed one. */
    private final Set<String> dissimilar = new HashSet<>();

    private final Reaction onUntyped;
    private final Map<String, Integer> untypedInARowByTopic = new HashMap<>();

    /** @param option the name of the option that lists the types */
    public TypeMatcher(String option, TypeCondition condition) {
        this(option, condition, Reaction.REJECT);
    }

    public TypeMatcher(String option, TypeCondition condition, Reaction onUntyped) {
        this.option = option;
        this.condition = condition;
        this.onUntyped = onUntyped;
    }

    /**
     * Returns whether the option lists the record's type. An empty list matches every record.
     *
     * @throws RecordException if the record needs a type and has none, or if the option spells its type differently
     */
    public boolean matches(SinkRecord record) {
        if (condition.in().isEmpty()) {
            return true;
        }
        Optional<String> type = condition.typeOf(record);
        if (type.isEmpty()) {
            if (record.value() != null && !condition.acceptsUntyped()) {
                throw untyped(record);
            }
            return false;
        }
        untypedInARowByTopic.remove(record.originalTopic());
        if (condition.in().contains(type.get())) {
            return true;
        }
        if (!condition.acceptsSimilar()) {
            failIfSimilar(type.get(), record);
        }
        return false;
    }

    private RecordException untyped(SinkRecord record) {
        boolean isSeries = untypedInARowByTopic.merge(record.originalTopic(), 1, Integer::sum) >= UNTYPED_TO_STOP;
        Selector selector = condition.selectorFor(record);
        return new RecordException(
                isSeries ? Reaction.FAIL : onUntyped,
                (isSeries ? UNTYPED_TO_STOP + " records in a row have" : "the record has") + " no type at " + selector
                        + selector.hint(record) + ", which " + option + " needs; have the producer send it, or set "
                        + TypeLists.fromOf(option) + " to its location, such as header.__TypeId__ or value.type. If"
                        + " the topic intentionally has records without a type, " + Risk.UNTYPED_RECORDS.howToAccept());
    }

    private void failIfSimilar(String type, SinkRecord record) {
        if (dissimilar.contains(type)) {
            return;
        }
        // An option that lists the record's type without a similar one shows that the two are different types.
        Optional<String> similar = condition.in().stream()
                .filter(listed -> condition.optionsListing(listed).containsAll(condition.optionsListing(type)))
                .filter(listed -> SimilarTypes.areSimilar(listed, type))
                .min(Comparator.naturalOrder());
        if (similar.isPresent()) {
            Set<String> lacking = new TreeSet<>(condition.optionsListing(similar.get()));
            lacking.removeAll(condition.optionsListing(type));
            throw new RecordException(
                    Reaction.FAIL,
                    option + " lists '" + similar.get() + "', but the record has " + condition.describe(record)
                            + ", so it would be skipped. Add the record's type to " + String.join(" and to ", lacking)
                            + (type.contains(",") ? ", with backticks around it" : "")
                            + ". If it is a different type that you want to skip, " + Risk.SIMILAR_TYPES.howToAccept());
        }
        if (dissimilar.size() < MAX_CACHED_TYPES) {
            dissimilar.add(type);
        }
    }
}
