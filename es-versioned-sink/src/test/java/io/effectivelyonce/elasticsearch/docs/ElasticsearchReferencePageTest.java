package io.effectivelyonce.elasticsearch.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkOptions;
import io.effectivelyonce.sink.config.OptionData;
import io.effectivelyonce.sink.config.OptionPage;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;

/** The reference page matches the definitions of the options. {@code -Ddocs.write} writes it. */
class ElasticsearchReferencePageTest {
    private static final String HEAD = """
            # Options of es-versioned-sink

            `connector.class` is `CLASS`.

            Connect's own options, such as `topics`, `tasks.max`, the converters and the [dead letter queue](../operating/errors.md#the-dead-letter-queue), work as
            with any sink. [The guide](../guides/elasticsearch-sink.md) has a complete configuration, and
            [another page](../guides/from-confluent-elasticsearch.md) is about switching from Confluent's sink.
            """.replace("CLASS", VersionedElasticsearchSinkConnector.class.getName());

    private final ConfigDef options = ElasticsearchSinkOptions.INSTANCE.definitions(Map.of());

    @Test
    void thePageSaysWhatTheDefinitionsSay() throws IOException {
        OptionPage page =
                new OptionPage("es-versioned-sink", HEAD, options, ElasticsearchSinkOptions.INSTANCE.foreign());
        assertThat(page.written()).as(page.remedy()).isEqualTo(page.text());
    }

    @Test
    void theFileForProgramsSaysWhatTheDefinitionsSay() throws IOException {
        OptionData data = new OptionData("es-versioned-sink", VersionedElasticsearchSinkConnector.class, "", options);
        assertThat(data.written()).as(data.remedy()).isEqualTo(data.text());
    }

    @Test
    void everyOptionHasAGroupAndDocumentationAndOffersItsValuesIfTheyAreKnown() {
        assertThat(options.configKeys().values()).allSatisfy(key -> {
            assertThat(key.group).as(key.name).isNotEmpty();
            assertThat(key.documentation).as(key.name).hasSizeGreaterThan(20).endsWith(".");
            assertThat(key.recommender)
                    .as(key.name)
                    .isEqualTo(key.validator instanceof ConfigDef.Recommender known ? known : null);
        });
    }
}
