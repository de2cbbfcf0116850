package io.effectivelyonce.smtp;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.AbstractMemoryCountTest;
import io.effectivelyonce.sink.testing.ReservedPort;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.extension.RegisterExtension;

class MailMemoryIT extends AbstractMemoryCountTest {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @AutoClose
    private ReservedPort port;

    @Override
    protected SinkTaskHarness startBlockedTask() throws IOException {
        port = new ReservedPort();
        Map<String, String> config = TestConfigs.of(port.number(), postgres);
        config.putAll(Map.of(
                "mail.to",
                "Ann <ann@example.com>",
                "mail.subject",
                "Order ${key}",
                "template.text",
                "Thank you. ".repeat(100)));
        // All mails share this file, so it must be neither copied nor counted for each.
        config.putAll(Map.of("mail.attachment.content", "AAAA".repeat(5_000), "mail.attachment.name", "terms.pdf"));
        return SinkTaskHarness.start(SmtpSinkTask::new, config);
    }

    @Override
    protected Converter kafkasConverter() {
        return new JsonConverter();
    }
}
