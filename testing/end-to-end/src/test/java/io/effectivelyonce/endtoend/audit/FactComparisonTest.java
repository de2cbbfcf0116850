package io.effectivelyonce.endtoend.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FactComparisonTest {
    private static final Fact FIRST = new Fact("order-1", "ann 5 cents");
    private static final Fact SECOND = new Fact("order-2", "bob 7 cents");

    private static AuditResult compare(Fact... found) {
        return new FactComparison("table invoices").compare(List.of(FIRST, SECOND), List.of(found));
    }

    private static Violation violation(ViolationKind kind, String what) {
        return new Violation(kind, "table invoices", what);
    }

    @Test
    void equalFactsHaveNoViolations() {
        AuditResult result = compare(SECOND, FIRST);
        assertThat(result.violations()).isEmpty();
        assertThat(result.expected()).isEqualTo(2);
        assertThat(result.found()).isEqualTo(2);
    }

    @Test
    void aMissingFactIsLost() {
        assertThat(compare(FIRST).violations()).containsExactly(violation(ViolationKind.LOST, "order-2"));
    }

    @Test
    void eachSurplusFactIsDoubled() {
        assertThat(compare(FIRST, SECOND, FIRST, FIRST).violations())
                .containsExactly(
                        violation(ViolationKind.DOUBLED, "order-1"), violation(ViolationKind.DOUBLED, "order-1"));
    }

    @Test
    void aLossIsFoundEvenIfAnotherFactIsDoubled() {
        AuditResult result = compare(FIRST, FIRST);
        assertThat(result.found()).isEqualTo(result.expected());
        assertThat(result.violations())
                .containsExactlyInAnyOrder(
                        violation(ViolationKind.LOST, "order-2"), violation(ViolationKind.DOUBLED, "order-1"));
    }

    @Test
    void anotherAmountIsWrong() {
        assertThat(compare(FIRST, new Fact("order-2", "bob 8 cents")).violations())
                .containsExactly(violation(ViolationKind.WRONG, "order-2: must be bob 7 cents, is bob 8 cents"));
    }

    @Test
    void anUnexpectedFactIsWrong() {
        assertThat(compare(FIRST, SECOND, new Fact("order-3", "eve 9 cents")).violations())
                .containsExactly(violation(ViolationKind.WRONG, "order-3: not expected"));
    }

    @Test
    void missingAndUnexpectedClaimsHaveTheirOwnKinds() {
        AuditResult result = new FactComparison("claims", ViolationKind.UNCLAIMED, ViolationKind.FALSELY_CLAIMED)
                .compare(List.of(FIRST), List.of(SECOND));
        assertThat(result.violations())
                .extracting(Violation::kind)
                .containsExactly(ViolationKind.UNCLAIMED, ViolationKind.FALSELY_CLAIMED);
    }
}
