package io.effectivelyonce.endtoend.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AuditReportTest {
    private static final AuditResult GOOD = new AuditResult("table invoices", 1, 1, List.of());
    private static final AuditResult CONTROL = result("control", ViolationKind.DOUBLED);

    private static AuditResult result(String where, ViolationKind... kinds) {
        return new AuditResult(
                where,
                10,
                10,
                IntStream.range(0, kinds.length)
                        .mapToObj(i -> new Violation(kinds[i], where, "order-" + i))
                        .toList());
    }

    private static AuditReport report(AuditSection section, AuditResult... results) {
        return new AuditReport(Map.of(section, List.of(results)), CONTROL);
    }

    @Test
    void itHoldsWithoutViolationsIfTheControlHasDoubledRows() {
        AuditReport report = report(AuditSection.EFFECTS, GOOD, GOOD);
        assertThat(report.verdict()).isEqualTo(Verdict.HELD);
        assertThat(report.complaints()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(AuditSection.class)
    void oneViolationInAnySectionBreaksItAndIsNamed(AuditSection section) {
        AuditReport report = report(section, GOOD, result("somewhere", ViolationKind.LOST));
        assertThat(report.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(report.complaints()).containsExactly("somewhere: lost: order-0");
        assertThat(report.count(section, ViolationKind.LOST)).isEqualTo(1);
    }

    @Test
    void violationsOfOtherKindsCountAsWrong() {
        AuditReport report = report(
                AuditSection.DOCUMENTS,
                result(
                        "index products",
                        ViolationKind.LOST,
                        ViolationKind.DOUBLED,
                        ViolationKind.STALE_APPLIED,
                        ViolationKind.WRONG));
        assertThat(report.wrong(AuditSection.DOCUMENTS)).isEqualTo(2);
        assertThat(report.wrong(AuditSection.EFFECTS)).isZero();
        assertThat(AuditTable.of(report, AuditSection.DOCUMENTS))
                .anySatisfy(line -> assertThat(line).matches("index products +10 +10 +1 +1 +2"));
    }

    @Test
    void onlyTheFirstViolationsOfATableAreNamed() {
        AuditReport report = report(
                AuditSection.EFFECTS,
                result(
                        "table ledger",
                        IntStream.range(0, 7).mapToObj(i -> ViolationKind.LOST).toArray(ViolationKind[]::new)));
        assertThat(report.complaints()).hasSize(6).last().isEqualTo("table ledger: 2 more");
    }

    @Test
    void aControlWithoutDoublesProvesNothing() {
        AuditReport report = new AuditReport(Map.of(AuditSection.EFFECTS, List.of(GOOD)), GOOD);
        assertThat(report.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(report.complaints()).singleElement().asString().contains("control");
    }
}
