package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.RemovedRecords;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Stops a running connector while the CLI writes the last records of a blocked key, and resumes it.
 *
 * <p>Connect doesn't record who stopped a connector. The stop is therefore stored as a decision before it is requested,
 * and again with the committed offsets once the tasks have ended. A later run resumes the connector only if it finds
 * that decision, and the connector hasn't run since. The decision is withdrawn only when Connect shows that the stop is
 * over, so that a later run can retry a failed resume; see {@link EarlierStop}.
 */
final class BriefStop {
    private BriefStop() {}

    /** Runs the work while no task of the connector runs. Without Connect, the work runs beside the tasks. */
    static void run(RepairRequest request, Report report, LiveRepairSteps changes, Runnable work) {
        Sink sink = request.sink();
        Optional<Connector> running = sink.check(
                        "the state",
                        () -> Optional.of(sink.connect().connector(sink.name())),
                        Optional.<Connector>empty())
                .filter(connector -> connector.is("RUNNING"));
        if (running.isEmpty()) {
            work.run();
            return;
        }
        // A restarted task forgets that Kafka has removed unread records, so such losses are stored first.
        new RemovedRecords(sink).storeNewLosses().ifPresent(report::message);
        List<Decision> stops = new ArrayList<>();
        Consumer<Map<String, Long>> store = offsets -> {
            Decision stop = Decision.intended(
                    Decision.Kind.STOPPED,
                    Optional.empty(),
                    Optional.empty(),
                    Instant.now(),
                    request.author(),
                    offsets);
            stops.add(stop);
            changes.store(List.of(stop));
        };
        store.accept(Map.of());
        try {
            Runnable whileStopped = () -> {
                store.accept(committedOffsets(sink));
                work.run();
            };
            sink.connect().stopFor(running.get(), whileStopped, /* mayResumeAfterFailure= */ () -> true);
            sink.connect().resume(sink.name());
        } catch (RuntimeException e) {
            if (isOver(stops.get(stops.size() - 1), sink)) {
                stops.forEach(changes::withdraw);
            }
            throw e;
        }
        stops.forEach(changes::withdraw);
        report.message("More records had arrived, so " + sink.name() + " was stopped briefly to apply them.");
    }

    /** Returns whether the connector has run since this stop. While Connect doesn't answer, that is not known. */
    static boolean isOver(Decision stop, Sink sink) {
        boolean hasCommitted = !stop.queueEnds().isEmpty() && !stop.queueEnds().equals(committedOffsets(sink));
        Predicate<Connector> isStopped = connector -> connector.name().equals(sink.name()) && connector.is("STOPPED");
        return hasCommitted
                || sink.check(
                        "the state", () -> sink.connect().connectors().stream().noneMatch(isStopped), false);
    }

    private static Map<String, Long> committedOffsets(Sink sink) {
        Map<String, Long> offsets = new HashMap<>();
        sink.offsets().committed().forEach((partition, offset) -> offsets.put(partition.toString(), offset));
        return offsets;
    }
}
