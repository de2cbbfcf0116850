package io.effectivelyonce.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.config.OptionData;
import io.effectivelyonce.sink.config.OptionPage;
import io.effectivelyonce.sink.config.SharedOptionPage;
import io.effectivelyonce.smtp.config.SmtpSinkOptions;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

/** The reference page matches the definitions of the options. {@code -Ddocs.write} writes it. */
class SmtpReferencePageTest {
    private static final String HEAD = """
        # Options of smtp-sink

        Set `connector.class` to `CLASS`. [The guide](../guides/smtp.md) has a complete configuration.
        In the options, metrics and messages that it shares with the HTTP sink, "request" means an email and "endpoint" the SMTP server.

        """.replace("CLASS", SmtpSinkConnector.class.getName());

    private final ConfigDef options = SmtpSinkOptions.INSTANCE.definitions(Map.of("mail.attachments", "NAME"));

    @Test
    void matchesPageOfSharedOptions() throws IOException {
        assertThat(SharedOptionPage.misstated(options)).isEmpty();
    }

    @Test
    void pageMatchesDefinitions() throws IOException {
        OptionPage page = new OptionPage("smtp-sink", HEAD, options);
        assertThat(page.written()).as(page.fix()).isEqualTo(page.text());
    }

    @Test
    void dataMatchesDefinitions() throws IOException {
        OptionData data = new OptionData("smtp-sink", SmtpSinkConnector.class, "", options);
        assertThat(data.written()).as(data.fix()).isEqualTo(data.text());
    }
}
