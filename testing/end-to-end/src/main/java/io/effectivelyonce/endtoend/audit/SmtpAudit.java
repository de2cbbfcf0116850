package io.effectivelyonce.endtoend.audit;

import io.effectivelyonce.endtoend.environment.Mail;
import io.effectivelyonce.endtoend.workload.LargeOrders;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Audits the e-mails of the SMTP sink: the server has accepted each of them once, or the CLI lists it as unknown. */
public final class SmtpAudit {
    private static final String SUBJECTS = "select id::text, 'Your order ' || aggregateid from email_outbox";

    private final List<Mail> accepted;
    private final Set<String> unknownSubjects;

    SmtpAudit(List<Mail> accepted, Set<String> unknownSubjects) {
        this.accepted = accepted;
        this.unknownSubjects = unknownSubjects;
    }

    /** An audit of the accepted e-mails, of which those of the events with these ids may be missing. */
    static SmtpAudit of(Connection business, List<Mail> accepted, List<String> unknownIds) throws SQLException {
        Set<String> subjects = new HashSet<>();
        for (Fact command : Fact.query(business, SUBJECTS)) {
            if (unknownIds.contains(command.key())) {
                subjects.add(command.content());
            }
        }
        return new SmtpAudit(accepted, subjects);
    }

    /** Compares the number of e-mails that a kill has left without a result with the number of connections. */
    public static AuditResult auditKill(int withoutResult, int connections) {
        String where = "open mails at a kill, at most";
        String excess = withoutResult + " e-mails had no result, on " + connections + " connections";
        return new AuditResult(
                where,
                connections,
                withoutResult,
                withoutResult <= connections ? List.of() : List.of(new Violation(ViolationKind.WRONG, where, excess)));
    }

    AuditResult audit(Connection shop) throws SQLException {
        AuditResult all = MailAudit.audit("SMTP mails, " + unknownSubjects.size() + " unknown", shop, accepted);
        return forgiveLargeOrders(forgiveUnknown(all));
    }

    /** The e-mail of a large order has no valid address. The audit of the dead letters makes sure that it is there. */
    private static AuditResult forgiveLargeOrders(AuditResult all) {
        return forgiveLost(all, subject -> subject.startsWith("Your order " + LargeOrders.ID_PREFIX));
    }

    /** An unknown e-mail may be missing. It must not be there twice, because the sink was told to skip it. */
    AuditResult forgiveUnknown(AuditResult all) {
        return forgiveLost(all, unknownSubjects::contains);
    }

    private static AuditResult forgiveLost(AuditResult all, Predicate<String> subjects) {
        List<Violation> left = all.violations().stream()
                .filter(each -> each.kind() != ViolationKind.LOST || !subjects.test(each.what()))
                .toList();
        return new AuditResult(all.where(), all.expected(), all.found(), left);
    }

    /** Whether the e-mail of a command was accepted or is listed as unknown. */
    Predicate<ConsumerRecord<String, String>> acceptedOrUnknown() {
        return MailAudit.sent(accepted).or(command -> unknownSubjects.contains("Your order " + command.key()));
    }
}
