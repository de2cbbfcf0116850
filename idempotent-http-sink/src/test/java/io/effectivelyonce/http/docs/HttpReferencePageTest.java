package io.effectivelyonce.http.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.IdempotentHttpSinkConnector;
import io.effectivelyonce.http.config.HttpSinkOptions;
import io.effectivelyonce.sink.config.OptionData;
import io.effectivelyonce.sink.config.OptionPage;
import io.effectivelyonce.sink.config.SharedOptionPage;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

/** The reference page matches the definitions of the options. {@code -Ddocs.write} writes it. */
class HttpReferencePageTest {
    private static final String HEAD = """
            # Options of idempotent-http-sink

            Set `connector.class` to `CLASS`.
            [The guide](../guides/http.md) has a complete configuration, \
            and [the behaviour reference](http-rules.md) has the details.
            Options and messages call your service the endpoint.
            You can also [migrate a configuration of Confluent's or Aiven's sink](../guides/migrating.md#from-another-http-sink).

            """.replace("CLASS", IdempotentHttpSinkConnector.class.getName());

    private final ConfigDef options = HttpSinkOptions.INSTANCE.definitions(Map.of());

    @Test
    void matchesPageOfSharedOptions() throws IOException {
        SharedOptionPage page = new SharedOptionPage(options);
        assertThat(page.written()).as(page.fix()).isEqualTo(page.text());
    }

    @Test
    void thePageSaysWhatTheDefinitionsSay() throws IOException {
        OptionPage page = new OptionPage("idempotent-http-sink", HEAD, options);
        assertThat(page.written()).as(page.fix()).isEqualTo(page.text());
    }

    @Test
    void theFileForProgramsSaysWhatTheDefinitionsSay() throws IOException {
        OptionData data = new OptionData("idempotent-http-sink", IdempotentHttpSinkConnector.class, "", options);
        assertThat(data.written()).as(data.fix()).isEqualTo(data.text());
    }

    @Test
    void documentsEveryOption() {
        assertThat(options.configKeys().values()).allSatisfy(key -> {
            assertThat(key.group).as(key.name).isNotEmpty();
            assertThat(key.documentation).as(key.name).hasSizeGreaterThan(20).endsWith(".");
            assertThat(key.recommender)
                    .as(key.name)
                    .isEqualTo(key.validator instanceof ConfigDef.Recommender known ? known : null);
        });
    }
}
