package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.evidence.WriteEffect;
import java.util.List;
import java.util.Optional;

/** Counts the events of a plan that need a flag. Keeping the description of each risk would use too much memory. */
final class RiskCount {
    private final RiskFlag accepted;
    private RiskFlag strongest = RiskFlag.NONE;
    private int unaccepted;
    private Optional<String> remark = Optional.empty();

    RiskCount(RiskFlag accepted) {
        this.accepted = accepted;
    }

    /** Counts the event, and returns the text of its risks. */
    Optional<String> add(WriteEffect event) {
        strongest = strongest.includes(event.neededFlag()) ? strongest : event.neededFlag();
        unaccepted += accepted.includes(event.neededFlag()) ? 0 : 1;
        remark = remark.or(event::remark);
        return event.risk();
    }

    /** Says why later events don't matter, if there are any and the plan has no risk. */
    List<Section> remark() {
        return remark.filter(any -> strongest == RiskFlag.NONE).map(Section::message).stream()
                .toList();
    }

    Plan.Refusal refusal(int events) {
        return Plan.Refusal.unless(
                strongest,
                "nothing was changed, because " + unaccepted + " of " + events
                        + (strongest == RiskFlag.FORCE
                                ? " events have a risk; look for them in the target"
                                : " events would be written out of order")
                        + ". Leave out those that would do harm, and only then add " + strongest.option());
    }
}
