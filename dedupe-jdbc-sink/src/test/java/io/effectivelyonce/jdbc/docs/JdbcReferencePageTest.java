package io.effectivelyonce.jdbc.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.jdbc.config.JdbcSinkOptions;
import io.effectivelyonce.sink.config.OptionData;
import io.effectivelyonce.sink.config.OptionPage;
import io.effectivelyonce.sink.config.SharedOptionPage;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

/** The reference page matches the definitions. {@code -Ddocs.write} writes it. */
class JdbcReferencePageTest {
    private static final String HEAD = """
            # Options of dedupe-jdbc-sink

            Set `connector.class` to `CLASS`.
            The guides to [statements](../guides/jdbc-statements.md) and [table mode](../guides/jdbc-tables.md) have complete configurations, and [the behaviour reference](jdbc-rules.md) has the details.
            You can create [the sink's own tables](tables.md) in a migration.

            The option `connection.NAME` sets the JDBC driver's property NAME.
            """.replace("CLASS", DedupeJdbcSinkConnector.class.getName());

    private final ConfigDef options = JdbcSinkOptions.INSTANCE.definitions(Map.of("statements", "NAME"));

    @Test
    void matchesPageOfSharedOptions() throws IOException {
        assertThat(SharedOptionPage.misstated(options)).isEmpty();
    }

    @Test
    void thePageMatchesTheDefinitions() throws IOException {
        OptionPage page = new OptionPage("dedupe-jdbc-sink", HEAD, options);
        assertThat(page.written()).as(page.fix()).isEqualTo(page.text());
    }

    @Test
    void theJsonFileMatchesTheDefinitions() throws IOException {
        OptionData data = new OptionData("dedupe-jdbc-sink", DedupeJdbcSinkConnector.class, "", options);
        assertThat(data.written()).as(data.fix()).isEqualTo(data.text());
    }
}
