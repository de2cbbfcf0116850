package io.effectivelyonce.endtoend.chaos;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.endtoend.audit.Verdict;
import io.effectivelyonce.endtoend.audit.ViolationKind;
import io.effectivelyonce.endtoend.scenario.ScenarioResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The results of all rounds together, as JSON for other programs. */
final class ChaosSummary {
    private final List<Round.Result> rounds;
    private final List<ScenarioResult> scenarios;

    ChaosSummary(List<Round.Result> rounds, List<ScenarioResult> scenarios) {
        this.scenarios = List.copyOf(scenarios);
        this.rounds = List.copyOf(rounds);
    }

    /**
     * The worst verdict of the rounds and scenarios. Each kind of fault that was tried must have had an effect once.
     */
    Verdict verdict() {
        return Stream.concat(
                        rounds.stream().map(round -> round.result().verdict()),
                        scenarios.stream().map(ScenarioResult::verdict))
                .reduce(neverStruck().isEmpty() ? Verdict.HELD : Verdict.INCONCLUSIVE, Verdict::and);
    }

    /** The kinds of faults that were tried but never had an effect, so they prove nothing. */
    List<String> neverStruck() {
        return faultsByKind().entrySet().stream()
                .filter(each -> each.getValue() == 0)
                .map(Map.Entry::getKey)
                .toList();
    }

    long count(ViolationKind kind) {
        return rounds.stream()
                .mapToLong(round -> round.result().report().counts().get(kind))
                .sum();
    }

    int faults() {
        return rounds.stream().mapToInt(Round.Result::faults).sum();
    }

    Map<String, Integer> faultsByKind() {
        Map<String, Integer> all = new TreeMap<>();
        rounds.forEach(round -> round.faultsByKind().forEach((kind, times) -> all.merge(kind, times, Integer::sum)));
        return all;
    }

    /** Writes one JSON object: the counts of all rounds, and each round with its seed. */
    void write(Path file) throws IOException {
        ObjectMapper json = new ObjectMapper();
        ObjectNode summary = json.createObjectNode();
        summary.put("holds", verdict() == Verdict.HELD);
        summary.put("verdict", verdict().name());
        for (ViolationKind kind : ViolationKind.values()) {
            summary.put(kind.label(), count(kind));
        }
        summary.put(
                "failed_sink_tasks",
                rounds.stream()
                        .mapToLong(round -> round.result().failedSinks().size())
                        .sum());
        summary.put(
                "doubled_by_control",
                rounds.stream()
                        .mapToLong(round -> round.result().report().doubledByControl())
                        .sum());
        summary.put(
                "events",
                rounds.stream().mapToLong(round -> round.result().events()).sum());
        summary.put("seconds", rounds.stream().mapToLong(Round.Result::seconds).sum());
        summary.put("faults", faults());
        summary.set("faults_by_kind", json.valueToTree(faultsByKind()));
        summary.set("scenarios", json.valueToTree(scenarios));
        summary.set("never_struck", json.valueToTree(neverStruck()));
        summary.set(
                "rounds",
                json.createArrayNode()
                        .addAll(rounds.stream().map(round -> round(json, round)).toList()));
        Files.createDirectories(file.getParent());
        Files.writeString(
                file, json.writerWithDefaultPrettyPrinter().writeValueAsString(summary) + System.lineSeparator());
    }

    private static ObjectNode round(ObjectMapper json, Round.Result result) {
        ObjectNode round = json.createObjectNode();
        round.put("seed", result.seed());
        round.put("holds", result.result().verdict() == Verdict.HELD);
        round.put("faults", result.faults());
        round.put("events", result.result().events());
        round.put("repeated", result.result().republished());
        round.put("restarts", result.result().restarts());
        round.put("hanging_transactions", result.result().aborted());
        round.put("seconds", result.seconds());
        return round;
    }
}
