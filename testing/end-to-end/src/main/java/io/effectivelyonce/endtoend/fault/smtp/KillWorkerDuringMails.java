package io.effectivelyonce.endtoend.fault.smtp;

import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.endtoend.audit.SmtpAudit;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.SmtpServer;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.localstack.mail.SmtpProxy;
import java.util.Set;

/**
 * The SMTP server stops replying to e-mails until more are waiting than the sink has connections, and then a worker of
 * that sink is killed. At most one e-mail for each connection may be left without a result.
 */
public record KillWorkerDuringMails() implements SmtpFault {
    /** More e-mails than all tasks of the sink can have connections. */
    private static final int BACKLOG = 30;

    @Override
    public String kind() {
        return "worker killed while e-mails await their replies";
    }

    @Override
    public String description() {
        return kind();
    }

    @Override
    public boolean strike(ShopRun run) {
        Environment environment = run.environment();
        SmtpServer server = run.faultPoints().smtp();
        SmtpProxy proxy = server.proxy();
        int closedBefore = proxy.closedConnections();
        Set<String> before = server.eventsWithoutResult();
        int backlog = environment.watch().count(Topic.EMAILS.title()) + BACKLOG;
        proxy.holdReplies();
        try {
            boolean met = new Limit(PATIENCE)
                    .reaches(() ->
                            proxy.heldReplies() > 0 && environment.watch().count(Topic.EMAILS.title()) >= backlog);
            int worker = environment.workers().ofFirstTask(environment.sink(Connector.SINK_SMTP));
            return environment.workers().without(worker, () -> {
                environment.workers().get(worker).kill();
                Set<String> withoutResult = server.eventsWithoutResult();
                withoutResult.removeAll(before);
                run.add(SmtpAudit.auditKill(withoutResult.size(), proxy.openedConnections() - closedBefore));
                proxy.releaseReplies();
                environment.workers().get(worker).start();
                return met && !withoutResult.isEmpty();
            });
        } finally {
            proxy.releaseReplies();
        }
    }
}
