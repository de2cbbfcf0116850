package io.effectivelyonce.endtoend.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.audit.AuditReport;
import io.effectivelyonce.endtoend.audit.AuditResult;
import io.effectivelyonce.endtoend.audit.AuditSection;
import io.effectivelyonce.endtoend.audit.Verdict;
import io.effectivelyonce.endtoend.audit.Violation;
import io.effectivelyonce.endtoend.audit.ViolationKind;
import io.effectivelyonce.endtoend.scenario.ScenarioResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChaosSummaryTest {
    private static final Map<String, Integer> STRUCK = Map.of("broker killed", 2, "worker killed", 1);

    @TempDir
    private Path folder;

    @Test
    void aRunHoldsWithoutViolationsIfTheControlHasDoubledRows() throws IOException {
        ChaosSummary summary = new ChaosSummary(List.of(round(7, STRUCK, 5), round(8, STRUCK, 1)), List.of());

        assertThat(summary.verdict()).isEqualTo(Verdict.HELD);
        JsonNode written = written(summary);
        assertThat(written.path("holds").asBoolean()).isTrue();
        assertThat(written.path("faults").asInt()).isEqualTo(6);
        assertThat(written.at("/faults_by_kind/broker killed").asInt()).isEqualTo(4);
        assertThat(written.at("/rounds/0/seed").asInt()).isEqualTo(7);
        assertThat(written.at("/rounds/1/seed").asInt()).isEqualTo(8);
    }

    @ParameterizedTest
    @EnumSource(ViolationKind.class)
    void oneViolationOfAnyKindBreaksItAndIsCountedByName(ViolationKind kind) throws IOException {
        ChaosSummary summary = new ChaosSummary(
                List.of(round(7, STRUCK, 5), round(8, STRUCK, 5, new Violation(kind, "table invoices", "order-1"))),
                List.of());

        assertThat(summary.verdict()).isEqualTo(Verdict.BROKEN);
        JsonNode written = written(summary);
        for (ViolationKind each : ViolationKind.values()) {
            assertThat(written.path(each.label()).asInt(-1)).as(each.label()).isEqualTo(each == kind ? 1 : 0);
        }
    }

    @Test
    void theNamesAreThoseThatScriptsRead() {
        assertThat(ViolationKind.values())
                .extracting(ViolationKind::label)
                .containsExactly(
                        "lost",
                        "doubled",
                        "wrong",
                        "stale_applied",
                        "wrongly_rejected",
                        "unclaimed",
                        "falsely_claimed");
    }

    @Test
    void aKindOfFaultWithoutAnEffectProvesNothing() {
        ChaosSummary summary =
                new ChaosSummary(List.of(round(7, Map.of("broker killed", 1, "worker killed", 0), 5)), List.of());

        assertThat(summary.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(summary.neverStruck()).containsExactly("worker killed");
    }

    @Test
    void aControlWithoutDoublesProvesNothing() {
        assertThat(new ChaosSummary(List.of(round(7, STRUCK, 0)), List.of()).verdict())
                .isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void reportsAViolationBeforeAMissedFault() throws IOException {
        Violation lost = new Violation(ViolationKind.LOST, "table invoices", "order-1");
        ChaosSummary summary = new ChaosSummary(List.of(round(7, Map.of("worker killed", 0), 0, lost)), List.of());

        assertThat(written(summary).path("verdict").asText()).isEqualTo("BROKEN");
    }

    @Test
    void aSinkThatHasFailedBreaksIt() {
        ChaosResult result = new ChaosResult(report(5), List.of("sink-business: no trace"), 1, 0, 10, 0, List.of());

        assertThat(new ChaosSummary(List.of(new Round.Result(7, STRUCK, result, 60)), List.of()).verdict())
                .isEqualTo(Verdict.BROKEN);
    }

    private static Round.Result round(long seed, Map<String, Integer> struck, long doubled, Violation... violations) {
        return new Round.Result(
                seed, struck, new ChaosResult(report(doubled, violations), List.of(), 0, 0, 10, 0, List.of()), 60);
    }

    private static AuditReport report(long doubled, Violation... violations) {
        Violation byControl = new Violation(ViolationKind.DOUBLED, "control", "order-1");
        return new AuditReport(
                Map.of(AuditSection.EFFECTS, List.of(new AuditResult("table invoices", 10, 10, List.of(violations)))),
                new AuditResult("control", 10, 10, Collections.nCopies((int) doubled, byControl)));
    }

    private JsonNode written(ChaosSummary summary) throws IOException {
        Path file = folder.resolve("summary.json");
        summary.write(file);
        return new ObjectMapper().readTree(file.toFile());
    }

    @Test
    void aScenarioHoldsOnlyIfTheControlAloneComesToHarm() {
        ScenarioResult.Counts exact = new ScenarioResult.Counts(20, 0, 0);
        ScenarioResult.Counts lost = new ScenarioResult.Counts(20, 1, 0);
        ScenarioResult.Counts doubled = new ScenarioResult.Counts(20, 0, 1);
        assertThat(List.of(
                        new ScenarioResult("", exact, lost),
                        new ScenarioResult("", exact, exact),
                        new ScenarioResult("", lost, doubled),
                        new ScenarioResult("", doubled, lost)))
                .map(result -> new ChaosSummary(List.of(), List.of(result)).verdict())
                .containsExactly(Verdict.HELD, Verdict.INCONCLUSIVE, Verdict.BROKEN, Verdict.BROKEN);
    }
}
