package io.effectivelyonce.smtp;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.delivery.DeliveryMetrics;
import io.effectivelyonce.delivery.DeliveryWriter;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.table.TableConnection;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.task.AbstractSinkTask;
import io.effectivelyonce.smtp.client.MailSender;
import io.effectivelyonce.smtp.client.MailServer;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import io.effectivelyonce.smtp.config.SmtpSinkOptions;
import io.effectivelyonce.smtp.mail.Mail;
import io.effectivelyonce.smtp.mail.MailConverter;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Converts records to emails and hands them to the writer. The servers don't have to be available at startup. */
public final class SmtpSinkTask extends AbstractSinkTask<Mail> {
    private static final MemoryPool MEMORY = MemoryPool.forPlugin();

    private RefreshableConnectionConfig database;
    private MailServer server;

    public SmtpSinkTask() {
        super(SmtpSinkOptions.INSTANCE);
    }

    @Override
    protected Parts<Mail> startParts(Map<String, String> props, ErrorTolerance tolerance, TaskMetrics metrics) {
        SmtpSinkConfig config = new SmtpSinkConfig(props, purpose());
        MailConverter converter = new MailConverter(config);
        database = new RefreshableConnectionConfig(databaseOf(config));
        server = new MailServer(config);
        DeliveryMetrics measured = new DeliveryMetrics(metrics);
        DeliveryWriter<Mail> writer = new DeliveryWriter<>(
                config,
                (thread, store) -> new MailSender(config, server, thread, store, measured),
                Optional.of(TableConnection.to(config, database, earlierRecords(props, DeliveryOptions.CREATE))),
                Scheduler.system(),
                tolerance,
                measured);
        return new Parts<>(converter, writer, config.limits().sharing(MEMORY), DeliveryWriter.checks(config, props));
    }

    @Override
    protected void refreshIfRefused(Supplier<Map<String, String>> props) {
        server.refreshIfRefused(() -> new SmtpSinkConfig(props.get()));
        database.refreshIfRefused(() -> databaseOf(new SmtpSinkConfig(props.get())));
    }

    private static ConnectionConfig databaseOf(SmtpSinkConfig config) {
        return config.deliveryTable().orElseThrow().connection(config.name());
    }
}
