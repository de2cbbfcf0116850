package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.sink.Sink;
import java.util.List;
import java.util.Optional;

/**
 * The stored {@link BriefStop}s that interrupted repairs have left behind.
 *
 * @param mayLast whether the connector may still be stopped because of them
 */
record EarlierStop(Sink sink, List<Decision> stops, boolean mayLast) {

    static EarlierStop of(RepairRequest request, SinkEvidence evidence) {
        List<Decision> stops = evidence.decisions().all().stream()
                .filter(decision -> decision.kind() == Decision.Kind.STOPPED && !request.isRehearsal())
                .toList();
        boolean mayLast = !stops.isEmpty() && !BriefStop.isOver(stops.get(stops.size() - 1), request.sink());
        return new EarlierStop(request.sink(), stops, mayLast);
    }

    /** Returns the words for a plan's summary, if {@link #end} resumes the connector. */
    Optional<String> summary() {
        return Optional.of("resume " + sink.name() + ", which an interrupted repair has stopped")
                .filter(any -> mayLast && sink.cluster().hasConnect());
    }

    /** Without Connect's address, the stops stay stored for a later run. */
    Plan end() {
        if (!mayLast) {
            return Plan.of(List.of(new Step.Withdraw(stops)));
        }
        if (sink.cluster().hasConnect()) {
            String resumed = "Resumed " + sink.name() + ".";
            return Plan.of(List.of(new Step.Resume(resumed, resumed), new Step.Withdraw(stops)));
        }
        Section advice = Section.message("An interrupted repair may have left " + sink.name()
                + " stopped. To resume it, run this command again with --connect.");
        return Plan.nothing(ExitCodes.ATTENTION, advice);
    }
}
