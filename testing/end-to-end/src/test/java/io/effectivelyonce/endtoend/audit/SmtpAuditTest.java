package io.effectivelyonce.endtoend.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SmtpAuditTest {
    @Test
    void forgivesOnlyMissingUnknownMails() {
        Violation missingUnknown = new Violation(ViolationKind.LOST, "mails", "Your order 1");
        Violation doubledUnknown = new Violation(ViolationKind.DOUBLED, "mails", "Your order 2");
        Violation missing = new Violation(ViolationKind.LOST, "mails", "Your order 3");
        SmtpAudit audit = new SmtpAudit(List.of(), Set.of("Your order 1", "Your order 2"));

        AuditResult result =
                audit.forgiveUnknown(new AuditResult("mails", 3, 2, List.of(missingUnknown, doubledUnknown, missing)));

        assertThat(result.violations()).containsExactly(doubledUnknown, missing);
    }

    @Test
    void allowsOneOpenMailPerConnection() {
        assertThat(SmtpAudit.auditKill(4, 4).violations()).isEmpty();
        assertThat(SmtpAudit.auditKill(5, 4).violations()).hasSize(1);
    }
}
