package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.RemovedRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stops a running connector while the CLI writes the last held records of a key, and resumes it.
 *
 * <p>Connect doesn't say who has stopped a connector. So the stop is stored as a decision before it is requested, and
 * again with the committed offsets once the tasks have ended. A later run resumes the connector only if it finds that
 * decision, and the connector hasn't run since. The decision is withdrawn before the connector is resumed, so that it
 * can't be mistaken for an operator's later stop.
 */
final class BriefStop {
    private final AbstractRepairCommand command;
    private final Sink sink;
    private final List<Decision> stops = new ArrayList<>();
    private final boolean wasInterrupted;

    BriefStop(AbstractRepairCommand command, Decisions decisions) {
        this.command = command;
        this.sink = command.sink;
        if (!command.steps.isRehearsal()) {
            decisions.all().stream()
                    .filter(decision -> decision.kind() == Decision.Kind.STOPPED)
                    .forEach(stops::add);
        }
        this.wasInterrupted = !stops.isEmpty() && isStillStoppedBy(stops.get(stops.size() - 1));
    }

    private boolean isStillStoppedBy(Decision stop) {
        return deployed().filter(connector -> connector.is("STOPPED")).isPresent()
                && (stop.queueEnds().isEmpty() || stop.queueEnds().equals(committedOffsets()));
    }

    /** Returns whether an earlier run has stopped the connector, and was killed before it could resume it. */
    boolean wasInterrupted() {
        return wasInterrupted;
    }

    /** Runs the work while no task of the connector runs. Without Connect, the work runs beside the tasks. */
    void during(Runnable work) {
        Optional<Connector> running = deployed().filter(connector -> connector.is("RUNNING"));
        if (running.isEmpty()) {
            work.run();
            return;
        }
        // A restarted task forgets that Kafka has removed unread records, so such losses are stored first.
        new RemovedRecords(sink).storeNewLosses().ifPresent(command.report::message);
        store(Map.of());
        try {
            Runnable whileStopped = () -> {
                store(committedOffsets());
                work.run();
            };
            sink.connect().stopFor(running.get(), whileStopped, /* mayResumeAfterFailure= */ () -> true);
        } finally {
            withdraw();
        }
        sink.connect().resume(sink.name());
        command.report.message("More records had arrived, so " + sink.name() + " was stopped for them, and resumed.");
    }

    /** Resumes the connector if an earlier run has left it stopped, and forgets that run's stop. */
    void finish() {
        withdraw();
        if (wasInterrupted) {
            sink.connect().resume(sink.name());
            command.report.message("Resumed " + sink.name() + ".");
        }
    }

    private Optional<Connector> deployed() {
        return sink.check("the state", () -> Optional.of(sink.connect().connector(sink.name())), Optional.empty());
    }

    private Map<String, Long> committedOffsets() {
        Map<String, Long> offsets = new HashMap<>();
        sink.offsets().committed().forEach((partition, offset) -> offsets.put(partition.toString(), offset));
        return offsets;
    }

    private void store(Map<String, Long> offsets) {
        Decision stop = Decision.intended(
                Decision.Kind.STOPPED, Optional.empty(), Optional.empty(), Instant.now(), command.author(), offsets);
        stops.add(stop);
        command.steps.store(List.of(stop));
    }

    private void withdraw() {
        stops.forEach(command.steps::withdraw);
        stops.clear();
    }
}
