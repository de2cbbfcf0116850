package io.effectivelyonce.cli.repair.plans;

import io.effectivelyonce.cli.repair.plans.Event.Kind;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a sink's target holds at one moment. It is read from the target itself, without the CLI.
 *
 * @param marks the {@linkplain Event#mark marks} of each row, document or resource that exists
 * @param log the number of an event for each time that it was applied; empty if the target keeps no log
 */
record TargetState(Map<Integer, Long> marks, Optional<List<Integer>> log) {

    boolean shows(Event event) {
        return (marks.getOrDefault(event.row(), 0L) & event.mark()) != 0;
    }

    boolean lacksRowOf(Event event) {
        return !marks.containsKey(event.row());
    }

    /** Returns whether the event is the last one that its row has got. */
    boolean endsWith(Event event) {
        return event.kind() == Kind.DELETE ? lacksRowOf(event) : shows(event);
    }

    int effectsOf(Event event) {
        return Collections.frequency(log.orElse(List.of()), event.number());
    }
}
