package io.effectivelyonce.sink.task;

import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.core.metrics.WaitingMetrics;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.OutcomeMetrics;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Adds the task's notes to the offsets that it commits. It changes no offset, and adds none. */
final class TaskNotes {
    private final OutcomeMetrics outcomes;
    private final WaitingMetrics waiting;
    private final Instant started = Instant.now();

    TaskNotes(OutcomeMetrics outcomes, WaitingMetrics waiting) {
        this.outcomes = outcomes;
        this.waiting = waiting;
    }

    Map<TopicPartition, OffsetAndMetadata> addTo(
            Map<TopicPartition, OffsetAndMetadata> safe, Map<TopicPartition, OffsetAndMetadata> delivered) {
        Map<TopicPartition, OffsetAndMetadata> noted = new HashMap<>(safe);
        String busy = busy().text();
        Optional<String> idle =
                withoutEffect().map(state -> new TaskNote(state, WaitCause.OTHER, started, started).text());
        safe.forEach((partition, next) -> {
            boolean pending = next.offset() < delivered.get(partition).offset();
            Optional<String> note = pending ? Optional.of(busy) : idle.filter(text -> next.offset() > 0);
            note.ifPresent(
                    text -> noted.put(partition, new OffsetAndMetadata(next.offset(), next.leaderEpoch(), text)));
        });
        return noted;
    }

    private TaskNote busy() {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MINUTES);
        return waiting.longest()
                .map(wait ->
                        new TaskNote(TaskNote.State.WAITING, wait.cause(), Instant.ofEpochMilli(wait.since()), now))
                .orElseGet(() -> new TaskNote(TaskNote.State.WORKING, WaitCause.OTHER, started, now));
    }

    private Optional<TaskNote.State> withoutEffect() {
        if (outcomes.of(Outcome.APPLIED) + outcomes.of(Outcome.DUPLICATE) + outcomes.of(Outcome.STALE) > 0) {
            return Optional.empty();
        }
        if (outcomes.of(Outcome.REJECTED) > 0) {
            return Optional.of(TaskNote.State.ALL_REJECTED);
        }
        return outcomes.of(Outcome.FILTERED) > 0 ? Optional.of(TaskNote.State.ALL_FILTERED) : Optional.empty();
    }
}
