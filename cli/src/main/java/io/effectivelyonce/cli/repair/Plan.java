package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.output.ExitCodes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a planner has found, and what the repair is going to do.
 *
 * @param summary the sentence that the operator confirms with --execute; empty if there is nothing to announce
 * @param missingOptions the options that the operator must add, if --execute isn't sufficient
 * @param exitCode applies unless a step fails
 */
public record Plan(
        List<Section> sections,
        List<Refusal> refusals,
        String summary,
        List<Step> steps,
        Optional<String> missingOptions,
        int exitCode) {

    /** @param unless the flag with which the operator can accept the risk, if there is one */
    record Refusal(Optional<RiskFlag> unless, String reason) {
        static Refusal unless(RiskFlag flag, String reason) {
            return new Refusal(Optional.of(flag), reason);
        }
    }

    static Plan of(List<Refusal> refusals, String summary, List<Step> steps) {
        return new Plan(List.of(), refusals, summary, steps, Optional.empty(), ExitCodes.OK);
    }

    /** Returns the continuation of a plan that the operator has confirmed. */
    static Plan of(List<Step> steps) {
        return of(List.of(), "", steps);
    }

    static Plan nothing(int exitCode, Section... sections) {
        return new Plan(List.of(sections), List.of(), "", List.of(), Optional.empty(), exitCode);
    }

    /** Returns a plan that the runner refuses, whatever flags it has. */
    static Plan refused(String reason) {
        return of(List.of(new Refusal(Optional.empty(), reason)), "", List.of());
    }

    static Plan incomplete(List<Refusal> refusals, String missingOptions, int exitCode) {
        return new Plan(List.of(), refusals, "", List.of(), Optional.of(missingOptions), exitCode);
    }

    /** Returns the same plan, with these sections before its own. */
    Plan after(List<Section> earlier) {
        List<Section> all = Stream.concat(earlier.stream(), sections.stream()).toList();
        return new Plan(all, refusals, summary, steps, missingOptions, exitCode);
    }
}
