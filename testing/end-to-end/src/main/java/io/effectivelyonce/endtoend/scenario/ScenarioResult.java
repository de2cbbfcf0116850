package io.effectivelyonce.endtoend.scenario;

import io.effectivelyonce.endtoend.audit.Verdict;

/** What became of the events of a scenario, with a shipped sample and with its control. */
public record ScenarioResult(String title, Counts sample, Counts control) {
    /** How many events there were, how many of them had no effect, and how many effects were too many. */
    public record Counts(int events, long lost, long doubled) {
        boolean exact() {
            return lost == 0 && doubled == 0;
        }
    }

    /** The sample must keep the guarantees, and the control must show that they were at stake. */
    public Verdict verdict() {
        if (!sample.exact()) {
            return Verdict.BROKEN;
        }
        return control.exact() ? Verdict.INCONCLUSIVE : Verdict.HELD;
    }

    @Override
    public String toString() {
        return "%-66s %3d events, %d lost, %d doubled; control: %d lost, %d doubled%s"
                .formatted(
                        title,
                        sample.events(),
                        sample.lost(),
                        sample.doubled(),
                        control.lost(),
                        control.doubled(),
                        verdict() == Verdict.HELD ? "" : "  " + verdict());
    }
}
