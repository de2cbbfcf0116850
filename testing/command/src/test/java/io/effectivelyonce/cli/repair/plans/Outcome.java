package io.effectivelyonce.cli.repair.plans;

import io.effectivelyonce.cli.repair.plans.Event.Kind;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a repair has done to the target.
 *
 * @param appliedEarlier the events that the sink or an earlier repair has applied
 * @param given the events that the repair may have given to the sink
 */
record Outcome(TargetState before, TargetState after, List<Event> events, Set<Event> appliedEarlier, Set<Event> given) {

    /** Returns the events that have left a trace. Without a log, an event that another one has replaced leaves none. */
    List<Event> written() {
        return where(event ->
                after.effectsOf(event) > before.effectsOf(event) || (after.shows(event) && !before.shows(event)));
    }

    List<Event> repeated() {
        return where(event -> after.effectsOf(event) > Math.max(1, before.effectsOf(event)));
    }

    /** Returns the events whose effect on their row an earlier event has replaced or changed. */
    List<Event> undone() {
        return where(event -> event.kind() == Kind.DELETE ? isRowBack(event) : isReplaced(event) || isAddedTo(event));
    }

    /** Returns the given events that have lost their row to an earlier one, which was given too. */
    List<Event> overtaken() {
        return where(event -> given.contains(event)
                && event.replacesState()
                && anyOfRow(event, other -> other.number() < event.number() && hasTakenRow(other)));
    }

    private boolean hasTakenRow(Event event) {
        return event.replacesState() && after.shows(event) && !before.shows(event);
    }

    private boolean isRowBack(Event delete) {
        return appliedEarlier.contains(delete)
                && before.lacksRowOf(delete)
                && anyOfRow(delete, other -> other.number() < delete.number() && after.shows(other));
    }

    private boolean isReplaced(Event event) {
        return before.shows(event)
                && !after.shows(event)
                && !anyOfRow(event, other -> other.number() > event.number() && hasReplacedRow(other));
    }

    private boolean hasReplacedRow(Event event) {
        return event.replacesState() && given.contains(event) && after.endsWith(event);
    }

    private boolean isAddedTo(Event event) {
        return event.replacesState()
                && after.shows(event)
                && anyOfRow(
                        event, other -> other.number() < event.number() && after.shows(other) && !before.shows(other));
    }

    private boolean anyOfRow(Event event, Predicate<Event> condition) {
        return events.stream().filter(other -> other.row() == event.row()).anyMatch(condition);
    }

    private List<Event> where(Predicate<Event> condition) {
        return events.stream().filter(condition).toList();
    }
}
