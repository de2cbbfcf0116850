package io.effectivelyonce.elasticsearch.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkOptions;
import io.effectivelyonce.sink.config.OptionData;
import io.effectivelyonce.sink.config.OptionPage;
import io.effectivelyonce.sink.config.SharedOptionPage;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

/** The reference page matches the definitions of the options. {@code -Ddocs.write} writes it. */
class ElasticsearchReferencePageTest {
    private static final String HEAD = """
            # Options of es-versioned-sink

            Set `connector.class` to `CLASS`.
            [The guide](../guides/elasticsearch.md) has a complete configuration.
            You can also [migrate a configuration of Confluent's or Aiven's sink](../guides/migrating.md#from-another-elasticsearch-sink).

            """.replace("CLASS", VersionedElasticsearchSinkConnector.class.getName());

    private final ConfigDef options = ElasticsearchSinkOptions.INSTANCE.definitions(Map.of());

    @Test
    void matchesPageOfSharedOptions() throws IOException {
        assertThat(SharedOptionPage.misstated(options)).isEmpty();
    }

    @Test
    void thePageSaysWhatTheDefinitionsSay() throws IOException {
        OptionPage page = new OptionPage("es-versioned-sink", HEAD, options);
        assertThat(page.written()).as(page.fix()).isEqualTo(page.text());
    }

    @Test
    void theFileForProgramsSaysWhatTheDefinitionsSay() throws IOException {
        OptionData data = new OptionData("es-versioned-sink", VersionedElasticsearchSinkConnector.class, "", options);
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
