package io.effectivelyonce.elasticsearch.integration.indices;

import static io.effectivelyonce.elasticsearch.integration.servers.AbstractServerVersionIT.WRITE_ONCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.elasticsearch.integration.servers.Prices;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The index behind an alias changes while a task writes records with a schema. */
class RolloverIT {
    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final String alias = SinkRecords.newTopic().name();
    private final Prices prices = new Prices(server, alias);

    @BeforeEach
    void createAlias() {
        server.ask("PUT", "/" + alias + "-000001", "{\"aliases\":{\"" + alias + "\":{\"is_write_index\":true}}}")
                .required("acknowledged");
    }

    @Test
    void mapsFieldsAfterRollover() throws InterruptedException {
        prices.assertMappedAfterRollover();
    }

    @Test
    void mapsFieldsAfterAliasMoved() throws InterruptedException {
        String next = alias + "-next";
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = TestConfigs.start(server.url(), Map.of())) {
            prices.write(task);
            server.ask("PUT", "/" + next, "").required("acknowledged");
            server.ask("POST", "/_aliases", """
                    {"actions": [{"remove": {"index": "%1$s-000001", "alias": "%1$s"}},
                                 {"add": {"index": "%2$s", "alias": "%1$s"}}]}""".formatted(alias, next)).required("acknowledged");
            prices.writeAfterQuietSecond(task);

            prices.assertFractionIsFound(next);
            assertThat(log.text()).doesNotContain(Prices.WARNING);
        }
    }

    @Test
    void advisesMappingForTemplate() {
        String mapping;
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = TestConfigs.start(server.url(), WRITE_ONCE)) {
            prices.write(task);
            assertThat(log.text()).contains(Prices.WARNING);
            mapping = log.text().replaceFirst("(?s).*" + Prices.WARNING + ": ([^\n]+).*", "$1");
        }
        server.ask("PUT", "/_index_template/" + alias, """
                {"index_patterns": ["%s-*"], "template": {"mappings": %s}}""".formatted(alias, mapping))
                .required("acknowledged");

        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = TestConfigs.start(server.url(), WRITE_ONCE)) {
            for (int rollover = 0; rollover < 2; rollover++) {
                String next = prices.rollOver();
                prices.write(task);
                prices.assertFractionIsFound(next);
            }
            assertThat(log.text()).doesNotContain(Prices.WARNING);
        }
    }
}
