package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.evidence.WriteEffect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Counts the flags that the events of a plan need. The texts of their risks would take too much memory to keep. */
final class RiskCount {
    private final List<RiskFlag> needed = new ArrayList<>(List.of(RiskFlag.NONE));
    private Optional<String> remark = Optional.empty();

    /** Counts the event, and returns the text of its risks. */
    Optional<String> add(WriteEffect event) {
        needed.add(event.neededFlag());
        remark = remark.or(event::remark);
        return event.risk();
    }

    /** Returns the risk of the whole plan. If there is none, this reports why later events don't matter. */
    Plan.Risk finish(int events, RepairRequest request) {
        RiskFlag strongest = Collections.max(needed);
        remark.filter(any -> strongest == RiskFlag.NONE).ifPresent(request.report()::message);
        long refused = needed.stream()
                .filter(flag -> !request.accepted().includes(flag))
                .count();
        return new Plan.Risk(
                strongest,
                "nothing was changed, because " + refused + " of " + events
                        + (strongest == RiskFlag.FORCE
                                ? " events have a risk; look for their effects in the target"
                                : " events would be written out of order")
                        + ". Leave out those that would do harm, and only then add " + strongest.option());
    }
}
