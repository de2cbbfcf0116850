package io.effectivelyonce.endtoend.audit;

import io.effectivelyonce.endtoend.environment.Mail;
import io.effectivelyonce.endtoend.environment.MailProvider;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Audits the e-mails that a provider accepted: one for each order, with the right customer, amount and line items. */
final class MailAudit {
    /** The subject, text and line items of e-mails according to sink-emails.json. */
    private static final String EXPECTED = """
            select 'Your order ' || id, customer || '@customers.example: Thank you. The invoice for order ' || id || ' comes to '
            || total_cents || ' cents.' || coalesce((
              select string_agg(' ' || sku || ' ' || quantity || ' ' || round(price_cents / 100.0, 2), '' order by sku collate "C")
              from order_lines where order_id = orders.id), '')
            from orders""";

    private static final Pattern LINE_ITEM = Pattern.compile("<tr><td>([0-9]+)</td><td>([^<]+)</td><td>([0-9.]+) EUR");

    /**
     * One row for each repetition of an e-mail whose first result was unknown, recorded by a trigger on the delivery
     * table.
     */
    private static final String UNKNOWN = """
            select 'Your order ' || aggregateid, event_id
            from unknown_requests join email_outbox on id::text = event_id""";

    private MailAudit() {}

    /** Whether the e-mail of a command is among the accepted ones. */
    static Predicate<ConsumerRecord<String, String>> sent(List<Mail> accepted) {
        Set<String> subjects = accepted.stream().map(Mail::subject).collect(Collectors.toSet());
        return command -> subjects.contains("Your order " + command.key());
    }

    static AuditResult audit(String where, Connection shop, List<Mail> accepted) throws SQLException {
        return new FactComparison(where)
                .compare(
                        Fact.query(shop, EXPECTED),
                        accepted.stream()
                                .map(mail -> new Fact(mail.subject(), mail.to() + ": " + mail.text() + lineItems(mail)))
                                .toList());
    }

    /**
     * Audits e-mails that were sent without idempotency keys but with a delivery table. An e-mail may be repeated as
     * often as its result was unknown.
     */
    static AuditResult auditNoted(String where, Connection shop, Connection business, MailProvider provider)
            throws SQLException {
        List<String> unknown = new ArrayList<>();
        Fact.query(business, UNKNOWN).forEach(request -> unknown.add(request.key()));
        return forgive(audit(where, shop, provider.accepted()), unknown);
    }

    /** Removes one violation {@code DOUBLED} for each occurrence of its subject in {@code unknown}. */
    static AuditResult forgive(AuditResult all, List<String> unknown) {
        List<String> forgiven = new ArrayList<>(unknown);
        List<Violation> left = all.violations().stream()
                .filter(each -> each.kind() != ViolationKind.DOUBLED || !forgiven.remove(each.what()))
                .toList();
        return new AuditResult(all.where(), all.expected(), all.found(), left);
    }

    private static String lineItems(Mail mail) {
        return LINE_ITEM
                .matcher(mail.html())
                .results()
                .map(line -> " " + line.group(2) + " " + line.group(1) + " " + line.group(3))
                .sorted()
                .collect(Collectors.joining());
    }
}
