package io.effectivelyonce.endtoend.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MailAuditTest {
    private static final Violation DOUBLED = new Violation(ViolationKind.DOUBLED, "mails", "Your order 1");
    private static final Violation LOST = new Violation(ViolationKind.LOST, "mails", "Your order 2");

    private static List<Violation> left(List<String> unknown, Violation... found) {
        return MailAudit.forgive(new AuditResult("mails", 10, 10, List.of(found)), unknown)
                .violations();
    }

    @Test
    void aDoubleIsForgivenOnlyAsOftenAsItsRequestWasUnknown() {
        assertThat(left(List.of("Your order 1"), DOUBLED)).isEmpty();
        assertThat(left(List.of("Your order 1"), DOUBLED, DOUBLED)).containsExactly(DOUBLED);
        assertThat(left(List.of("Your order 3"), DOUBLED)).containsExactly(DOUBLED);
    }

    @Test
    void aLossIsNeverForgiven() {
        assertThat(left(List.of("Your order 2"), LOST)).containsExactly(LOST);
    }
}
