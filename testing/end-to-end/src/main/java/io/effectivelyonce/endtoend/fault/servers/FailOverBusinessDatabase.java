package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.localstack.database.Standby;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A standby replaces the business database. It lacks the last invoices, although their e-mails have been sent. */
public record FailOverBusinessDatabase(int lostMails) implements Fault {
    @Override
    public String kind() {
        return "business database fails over and loses commits";
    }

    @Override
    public String description() {
        return kind() + ", with at least " + lostMails + " e-mails sent";
    }

    @Override
    public boolean losesCommits() {
        return true;
    }

    @Override
    public boolean strike(ShopRun run) {
        Environment environment = run.environment();
        // without keys, only synchronous replication protects their delivery table
        List<Sink> withoutKeys = Stream.of(Connector.SINK_EMAILS_WITHOUT_KEYS, Connector.SINK_SMTP)
                .filter(Connector.eventSinks()::contains)
                .map(environment::sink)
                .toList();
        withoutKeys.forEach(Sink::stop);
        try (Standby standby = run.faultPoints().startBusinessStandby()) {
            standby.fallBehind();
            awaitMailsOfLaterCommits(environment);
            standby.replacePrimary();
        } catch (SQLException | IOException e) {
            throw new IllegalStateException("The standby could not replace the business database", e);
        }
        environment.replaceLostSlot(Connector.SOURCE_EMAIL_OUTBOX);
        withoutKeys.forEach(Sink::resume);
        return true;
    }

    private void awaitMailsOfLaterCommits(Environment environment) throws SQLException {
        Set<String> kept =
                Set.copyOf(environment.pipeline().business().rows("select 'Your order ' || order_id from invoices"));
        environment.await(
                () -> environment.pipeline().mail().accepted().stream()
                                .filter(mail -> !kept.contains(mail.subject()))
                                .count()
                        >= lostMails,
                () -> "no e-mails were sent while the standby lagged");
    }
}
