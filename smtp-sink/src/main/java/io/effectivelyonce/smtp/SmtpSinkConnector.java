package io.effectivelyonce.smtp;

import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.delivery.table.DeliveryTableValidator;
import io.effectivelyonce.delivery.table.LateStart;
import io.effectivelyonce.sink.task.AbstractSinkConnector;
import io.effectivelyonce.smtp.client.ConnectionException;
import io.effectivelyonce.smtp.client.MailServer;
import io.effectivelyonce.smtp.config.ServerOptions;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import io.effectivelyonce.smtp.config.SmtpSinkOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sends each record as one email. SMTP has no idempotency key, so a database table records which emails were sent, and
 * each email is accepted once or is reported as in doubt.
 */
public final class SmtpSinkConnector extends AbstractSinkConnector {
    private final Duration stepTimeout;

    public SmtpSinkConnector() {
        this(ServerCheck.STEP_TIMEOUT);
    }

    /** @param stepTimeout a third of the time that a validation may take */
    SmtpSinkConnector(Duration stepTimeout) {
        super(SmtpSinkOptions.INSTANCE, SmtpSinkTask.class);
        this.stepTimeout = stepTimeout;
    }

    @Override
    protected Map<String, String> serverProblems(AcceptedOptions accepted) {
        SmtpSinkConfig config = new SmtpSinkConfig(accepted);
        return ServerCheck.run(ServerOptions.HOST, stepTimeout, () -> {
            Map<String, String> problems = new TreeMap<>(
                    DeliveryTableValidator.independentProblems(config, accepted, "smtp-sink-validate", stepTimeout));
            if (!accepted.areValid("smtp.", "oauth2.", "mail.smtp.", "spring.mail.")) {
                return problems;
            }
            try (MailServer server = new MailServer(config)) {
                server.check(stepTimeout.multipliedBy(2)); // servers delay their reply to a wrong password by seconds
            } catch (ConnectionException e) {
                problems.put(e.option(), e.getMessage() + ServerCheck.FIX);
            }
            return problems;
        });
    }

    @Override
    protected void createState(Map<String, String> props, Set<String> topics) {
        SmtpSinkConfig config = new SmtpSinkConfig(props);
        config.deliveryTable().ifPresent(table -> LateStart.prepare(table, config.name()));
    }
}
