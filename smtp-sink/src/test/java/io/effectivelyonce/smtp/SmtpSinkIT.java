package io.effectivelyonce.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.AbstractSinkIT;
import io.effectivelyonce.sink.testing.ExtremeRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Sampled
class SmtpSinkIT extends AbstractSinkIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @AutoClose
    private final ScriptedServer server = new ScriptedServer();

    SmtpSinkIT() {
        super(new SmtpSinkConnector(Waiting.LIMIT), SmtpSinkTask::new, "smtp.host", "event.id.from");
    }

    @Override
    protected Map<String, String> writingTo(String template) {
        Map<String, String> config = TestConfigs.of(server.port(), postgres);
        config.putAll(Map.of(
                "mail.to",
                "ann@example.com",
                "mail.subject",
                template,
                "template.text",
                "{{name?}}",
                "event.id.type",
                "text"));
        config.keySet().removeIf(option -> !option.matches("(smtp|mail|template|delivery|behavior|event)\\..*"));
        return config;
    }

    @Override
    protected long effectsIn(String target) {
        return Collections.frequency(server.subjects(), target);
    }

    /** The server still replies to a final dot, so that no mail becomes unknown. */
    @Override
    protected void disconnect() {
        server.script(command -> command.equals(".") ? ScriptedServer.USUAL : ScriptedServer.HANG_UP);
    }

    @Override
    protected void reconnect() {
        server.replyAsUsual();
    }

    @Test
    void sendsOrRejectsEveryRecord() {
        Map<String, String> config = TestConfigs.of(server.port(), postgres);
        config.putAll(Map.of(
                "mail.to",
                "${name ?? Ann} <${to ?? ann@example.com}>",
                "mail.subject",
                "About ${subject?}",
                "mail.headers",
                "X-Note: ${remark?}",
                "mail.attachment.content",
                "${file?}",
                "mail.attachment.name",
                "file.bin",
                "template.timezone",
                "UTC",
                "template.locale",
                "${locale ?? en}",
                "template.text",
                "Hello {{note?}} {{#list?}}{{.}}{{/list?}}",
                "template.html",
                "<p>{{#format.date}}{{at?}}{{/format.date}} {{#format.number}}{{sum?}}{{/format.number}}"));
        try (SinkTaskHarness task = SinkTaskHarness.start(SmtpSinkTask::new, config)) {
            long applied = new ExtremeRecords(SinkRecords.topic("mails"))
                    .withValuesIn(
                            List.of("note", "name", "to", "subject", "remark", "file", "locale", "list", "at", "sum"))
                    .withNames()
                    .assertWrittenOrInvalid(task);

            assertThat(server.mails().size()).isEqualTo(applied);
        }
    }
}
