package io.effectivelyonce.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.sink.config.OptionData;
import io.effectivelyonce.sink.config.OptionPage;
import io.effectivelyonce.sink.config.SharedOptionPage;
import java.io.IOException;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

/** The reference page matches the definitions. {@code -Ddocs.write} writes it. */
class SourceReferencePageTest {
    private static final String HEAD = """
            # Options of outbox-source

            Set `connector.class` to `CLASS`. The connector runs one task, whatever `tasks.max` says.
            [The guide](../guides/outbox-polling.md) has a complete configuration, and [the behaviour reference](outbox-rules.md#outbox-source) has the details.
            You can create [the source's own tables](tables.md) in a migration.
            The option `connection.NAME` sets the JDBC driver's property NAME.

            The connector needs the transform [outbox-smt](outbox-smt.md), whose options choose the topics, keys and headers of the records.
            """.replace("CLASS", PollingOutboxSourceConnector.class.getName());

    private final ConfigDef options = new PollingOutboxSourceConnector().config();

    @Test
    void matchesPageOfSharedOptions() throws IOException {
        assertThat(SharedOptionPage.misstated(options)).isEmpty();
    }

    @Test
    void thePageMatchesTheDefinitions() throws IOException {
        OptionPage page = new OptionPage("outbox-source", HEAD, options);

        assertThat(page.written()).as(page.fix()).isEqualTo(page.text());
    }

    @Test
    void theJsonFileMatchesTheDefinitions() throws IOException {
        OptionData data = new OptionData("outbox-source", PollingOutboxSourceConnector.class, "", options);

        assertThat(data.written()).as(data.fix()).isEqualTo(data.text());
    }
}
