package io.effectivelyonce.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.config.OptionData;
import io.effectivelyonce.sink.config.OptionPage;
import java.io.IOException;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

/** The reference page matches the definitions. {@code -Ddocs.write} writes it. */
class SourceReferencePageTest {
    private static final String HEAD = """
            # Options of outbox-source

            `connector.class` is `CLASS`. It runs one task, whatever `tasks.max` says.
            [The guide](../guides/polling-outbox.md) has a complete configuration. Topics, keys and headers are options of [outbox-smt](outbox-smt.md).
            """.replace("CLASS", PollingOutboxSourceConnector.class.getName());

    private final ConfigDef options = new PollingOutboxSourceConnector().config();

    @Test
    void thePageMatchesTheDefinitions() throws IOException {
        OptionPage page = new OptionPage("outbox-source", HEAD, options);

        assertThat(page.written()).as(page.remedy()).isEqualTo(page.text());
    }

    @Test
    void theJsonFileMatchesTheDefinitions() throws IOException {
        OptionData data = new OptionData("outbox-source", PollingOutboxSourceConnector.class, "", options);

        assertThat(data.written()).as(data.remedy()).isEqualTo(data.text());
    }
}
