package io.effectivelyonce.sink.filter;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.sink.Coordinates;
import io.effectivelyonce.sink.selector.QuotedText;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Matches the types of records against the list in one option, and warns when the records suggest that the option is
 * misspelt. Nothing else would show that, because a record that one statement skips still counts as applied. Only the
 * task thread uses this class.
 */
public final class TypeMatcher {
    private static final Logger LOG = LoggerFactory.getLogger(TypeMatcher.class);
    private static final int MAX_COMPARED_TYPES = 1_000;

    private final String option;
    private final TypeCondition condition;

    /** This set has the listed types that no record has had so far, and about which no warning was logged. */
    private final Set<String> unseen;

    /** The unlisted types that have been compared with the unseen ones already. */
    private final Set<String> compared = new HashSet<>();

    private boolean warnedOfMissingType;

    /** @param option the name of the option that lists the types */
    public TypeMatcher(String option, TypeCondition condition) {
        this.option = option;
        this.condition = condition;
        this.unseen = new TreeSet<>(condition.in());
    }

    /** Returns whether the option lists the record's type. An empty list matches every record. */
    public boolean matches(SinkRecord record) {
        return condition.in().isEmpty() || lists(condition.typeOf(record), record);
    }

    /** Returns whether the option lists this type, which the caller has read from the record. */
    public boolean lists(Optional<String> type, SinkRecord record) {
        if (type.isEmpty()) {
            warnOfMissingType(record);
            return false;
        }
        if (condition.in().contains(type.get())) {
            unseen.remove(type.get());
            return true;
        }
        if (!unseen.isEmpty() && compared.size() < MAX_COMPARED_TYPES) {
            warnOfSimilarTypes(type.get(), record);
        }
        return false;
    }

    private void warnOfMissingType(SinkRecord record) {
        if (!warnedOfMissingType && record.value() != null) {
            warnedOfMissingType = true;
            LOG.warn(
                    "{}: the record has no value at {}{}, so {} matches neither it nor others like it. If it should, correct the"
                            + " option's when.from.",
                    Coordinates.of(record),
                    condition.selectorFor(record),
                    condition.selectorFor(record).hint(record),
                    option);
        }
    }

    private void warnOfSimilarTypes(String type, SinkRecord record) {
        if (!FilteredTypeLog.isTypeName(type) || !compared.add(type)) {
            return;
        }
        for (String listed : unseen.stream()
                .filter(each -> areSimilar(each, QuotedText.unquoted(type)))
                .toList()) {
            unseen.remove(listed);
            LOG.warn(
                    "{}: {} lists the type '{}', which this task has not seen, but not the similar type '{}' of this record{}."
                            + " If that is a typing error, correct the option. The runbook says how to give past events their effect.",
                    Coordinates.of(record),
                    option,
                    listed,
                    type,
                    QuotedText.hint(type));
        }
    }

    /** Types are also similar if only one has a package or a namespace, as com.shop.OrderPaid and OrderPaid. */
    private static boolean areSimilar(String listed, String type) {
        return Misspellings.areSimilarEventTypes(listed, type)
                || isQualified(listed, type)
                || isQualified(type, listed);
    }

    private static boolean isQualified(String name, String simpleName) {
        return name.endsWith(simpleName)
                && name.substring(0, name.length() - simpleName.length()).matches(".*[.:/$]");
    }
}
