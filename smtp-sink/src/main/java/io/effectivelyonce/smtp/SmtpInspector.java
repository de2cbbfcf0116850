package io.effectivelyonce.smtp;

import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.table.DeliveryAttempt;
import io.effectivelyonce.delivery.table.DeliveryTableInspector;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.inspect.DedupeTable;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import io.effectivelyonce.sink.inspect.RequestsInDoubt;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.inspect.SinkInspector.ConvertedRecord;
import io.effectivelyonce.sink.inspect.TestTarget;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.task.SinkOptions;
import io.effectivelyonce.smtp.config.ServerOptions;
import io.effectivelyonce.smtp.config.SmtpSinkConfig;
import io.effectivelyonce.smtp.config.SmtpSinkOptions;
import io.effectivelyonce.smtp.mail.Mail;
import io.effectivelyonce.smtp.mail.MailContent;
import io.effectivelyonce.smtp.mail.MailConverter;
import io.effectivelyonce.smtp.mail.MailRenderer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkConnector;

/**
 * Tells the CLI what the SMTP sink would send for a record, and what its delivery table shows. It never contacts the
 * SMTP server.
 */
public final class SmtpInspector extends SinkInspector<Mail> {
    /** The CLI finds the SMTP sink through this class, with a {@code ServiceLoader}. */
    public static final class Provider implements InspectorProvider {
        private static final Pattern CONNECTION_OPTIONS = Pattern.compile("(delivery\\.connection|smtp|oauth2)\\.");
        private static final Pattern SERVER = Pattern.compile("smtp(s?)://([\\w.-]+):(\\d{1,5})/?");

        @Override
        public SinkConnector connector() {
            return new SmtpSinkConnector();
        }

        @Override
        public SinkOptions options() {
            return SmtpSinkOptions.INSTANCE;
        }

        @Override
        public SinkInspector<?> inspect(Map<String, String> configured) {
            Map<String, String> props = SmtpSinkOptions.INSTANCE.normalize(configured);
            return new SmtpInspector(props, new SmtpSinkConfig(props));
        }

        /**
         * The test's server is {@code smtp://HOST:PORT}, or {@code smtps://HOST:PORT} with TLS, and needs no
         * credentials.
         */
        @Override
        public Map<String, String> redirect(Map<String, String> configured, TestTarget target) {
            Matcher server = SERVER.matcher(target.url());
            if (!server.matches()) {
                throw new ConnectException(
                        "the target of an SMTP sink must be a test SMTP server, as in smtp://localhost:1025");
            }
            Map<String, String> props = target.replaceConnection(
                    SmtpSinkOptions.INSTANCE.normalize(configured),
                    CONNECTION_OPTIONS,
                    DeliveryOptions.USER,
                    DeliveryOptions.PASSWORD);
            target.deliveryTableUrl().ifPresent(url -> props.put(DeliveryOptions.URL, url));
            props.put(ServerOptions.SECURITY, server.group(1).isEmpty() ? "none" : "tls");
            props.put(ServerOptions.HOST, server.group(2));
            props.put(ServerOptions.PORT, server.group(3));
            return props;
        }
    }

    private final MailRenderer renderer;
    private final DeliveryTableInspector stored;

    private SmtpInspector(Map<String, String> props, SmtpSinkConfig config) {
        super(props, new MailConverter(config), Optional.of(config.eventId()));
        this.renderer = new MailRenderer(config);
        this.stored = new DeliveryTableInspector(config);
    }

    @Override
    protected List<Effect> effects(ConvertedRecord<Mail> read) {
        MailContent content = renderer.render(read.record());
        Map<String, String> headers = content.summary();
        // The option that configures the further headers is of type password, so their values are masked.
        content.headers().forEach(header -> headers.putIfAbsent(header.getKey(), Password.HIDDEN));
        content.bounceAddress().ifPresent(mailbox -> headers.put("Return-Path", mailbox.address()));
        for (int index = 0; index < content.attachments().size(); index++) {
            headers.put(
                    index == 0 ? "Attachment" : "Attachment " + (index + 1),
                    content.attachments().get(index).readable());
        }
        String body =
                Stream.concat(content.text().stream(), content.html().stream()).collect(Collectors.joining("\n\n"));
        return List.of(new Effect("mail", /* sql= */ "", headers, body, ""));
    }

    @Override
    protected List<Evidence> examine(List<ConvertedRecord<Mail>> events) {
        DeliveryTableInspector.Coverage table = stored.coverage();
        return events.stream()
                .map(read -> table.withoutRow(DeliveryAttempt.of(/* consumer= */ "", read.event(), read.record())))
                .toList();
    }

    /** An email replaces no other. */
    @Override
    protected WriteSet writeSetOf(ConvertedRecord<Mail> read) {
        return WriteSet.of(Set.of(), WriteSet.Scope.NONE);
    }

    @Override
    protected DetachedTask newTask(Map<String, String> props, TaskPurpose purpose) {
        return new DetachedTask(new SmtpSinkTask(), props, purpose);
    }

    @Override
    public Optional<DedupeTable> table() {
        return Optional.of(stored);
    }

    @Override
    public Optional<RequestsInDoubt> requestsInDoubt() {
        return Optional.of(stored);
    }

    @Override
    public void close() {
        stored.close();
    }
}
