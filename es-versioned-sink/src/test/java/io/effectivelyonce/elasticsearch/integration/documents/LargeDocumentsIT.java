package io.effectivelyonce.elasticsearch.integration.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.elasticsearch.integration.ElasticsearchExtension;
import io.effectivelyonce.elasticsearch.integration.FakeElasticsearch;
import io.effectivelyonce.elasticsearch.integration.TestConfigs;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The CLI compares records with documents that together exceed the 16 MiB of one response. */
class LargeDocumentsIT {
    private static final int MEGABYTE = 1_000_000;

    @RegisterExtension
    static final ElasticsearchExtension server = new ElasticsearchExtension();

    private final SinkRecords topic = SinkRecords.newTopic();

    @Test
    void comparesDocumentsInParts() {
        List<SinkRecord> records =
                IntStream.range(0, 20).mapToObj(i -> document(i, "a")).toList();
        try (SinkTaskHarness task = TestConfigs.start(server.url(), Map.of("index.mapping", "{\"enabled\":false}"))) {
            task.write(records);
        }
        SinkRecord[] asked = records.toArray(SinkRecord[]::new);
        asked[17] = document(17, "b");

        List<Finding> findings = TestConfigs.findings(server.url(), asked);

        assertThat(findings).filteredOn(Finding.APPLIED::equals).hasSize(19);
        assertThat(findings.get(17)).isEqualTo(Finding.OTHER_CONTENT);
    }

    /** The shared server takes no document of this size. */
    @Test
    void namesIndexOfTooLargeDocument() throws IOException {
        try (FakeElasticsearch fake = new FakeElasticsearch(FakeElasticsearch::allApplied).behind(request -> {
            boolean withSource = request.getRequestURI().toString().endsWith("_source=true");
            String source = withSource ? ",\"_source\":{\"text\":\"" + "a".repeat(17 * MEGABYTE) + "\"}" : "";
            return Optional.of(new FakeElasticsearch.Reply(200, "{\"docs\":[{\"_version\":7" + source + "}]}"));
        })) {
            assertThatThrownBy(() -> TestConfigs.findings(fake.url(), topic.product("p1", 7)))
                    .hasMessageContaining("index " + topic.name() + " has a document that is too large")
                    .hasMessageNotContaining("connection.url");
        }
    }

    private SinkRecord document(int id, String letter) {
        return topic.key("d" + id).version(7).value(Map.of("text", letter.repeat(MEGABYTE)));
    }
}
