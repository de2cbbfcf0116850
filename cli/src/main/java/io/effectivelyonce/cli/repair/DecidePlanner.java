package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.RecordState;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Plans to record whether the server processed requests or emails that are in doubt. The result is stored in the
 * delivery table. The decisions only add who decided and why, so the plan works even while Kafka is down.
 */
public record DecidePlanner(RepairRequest request, Set<String> ids, boolean wereSent) {

    public Plan plan() {
        Sink sink = request.sink();
        List<String> storedIds =
                ids.stream().map(sink.inspector()::storedId).distinct().toList();
        List<RequestsInDoubt.Request> all = sink.requestsInDoubt().list();
        List<RequestsInDoubt.Request> chosen =
                all.stream().filter(each -> storedIds.contains(each.eventId())).toList();
        List<String> notInDoubt = new ArrayList<>(storedIds);
        chosen.forEach(each -> notInDoubt.remove(each.eventId()));
        List<Section> sections = new ArrayList<>();
        for (String id : notInDoubt) {
            Assessment stored = SinkEvidence.ofTable(sink, id)
                    .orElseThrow(() -> new CommandException(sink.name() + " has no "
                            + sink.deliveryKind().noun() + " of event " + id + "; see 'unknown list'"));
            String state = "Event " + id + " is not in doubt: it is "
                    + stored.evidence().target().reason() + ".";
            if (!mayHaveThisDecision(stored.state())) {
                return Plan.refused(state).after(sections);
            }
            sections.add(Section.message(state));
        }
        boolean restarts =
                chosen.size() == all.size() && !sink.connector().failures().isEmpty();
        String summary = "record " + chosen.size() + " of " + all.size() + " "
                + sink.deliveryKind().pluralInDoubt() + (wereSent ? " as sent" : " as not-done")
                + (restarts ? ", and restart the failed tasks" : "");
        return Plan.of(List.of(), summary, steps(chosen, restarts)).after(sections);
    }

    /** Returns whether an earlier run may have stored this decision. After not-done, the request may have been sent. */
    private boolean mayHaveThisDecision(RecordState state) {
        return wereSent ? state == RecordState.APPLIED : state != RecordState.UNKNOWN;
    }

    private List<Step> steps(List<RequestsInDoubt.Request> chosen, boolean restarts) {
        List<Step> steps = new ArrayList<>(List.of(new Step.Decide(chosen, wereSent)));
        if (restarts) {
            steps.add(new Step.RestartFailed());
        }
        steps.add(new Step.Print(Section.field("decided", chosen.size())));
        if (!wereSent) {
            steps.add(new Step.Print(
                    Section.message("Any " + request.sink().deliveryKind().noun()
                            + " that the sink has already committed past is sent by: "
                            + PrintedCommand.of("reapply", request.connector()).with("--id ID"))));
        }
        return steps;
    }
}
