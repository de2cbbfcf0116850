package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.compatibility.EventFlow;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.SharedServers;
import io.effectivelyonce.compatibility.WorkerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests the sink with an index of the released Elasticsearch sink. The index has its settings, its mapping with the
 * version source in {@code _meta}, and documents with versions.
 */
@ExtendWith(SharedServers.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoredIndexIT {
    private static final String INDEX = "/released-products";
    private static final ReleasedFile CONNECTOR = ReleasedFile.stored("0.1.0-first/index/connector.json");

    private final Servers servers;
    private final EventFlow flow;
    private final SearchServer search;

    StoredIndexIT(Servers servers) {
        this.servers = servers;
        this.flow = new EventFlow(servers);
        this.search = new SearchServer(servers.elasticsearch());
    }

    @BeforeAll
    void restoreIndex() throws Exception {
        search.restore(INDEX.substring(1), ReleasedFile.stored("0.1.0-first/index"));
    }

    @AfterAll
    void close() {
        flow.close();
    }

    @Test
    void aReplayChangesNothingAndANewEventIsWritten() throws Exception {
        List<RecordedEvent> events = RecordedEvent.in(ReleasedFile.stored("0.1.0-first/index/events.jsonl"));
        List<JsonNode> stored = documents();
        List<RecordedEvent> replay =
                events.stream().filter(RecordedEvent::isReplay).toList();
        try (ReplayedSink sink = new ReplayedSink(servers, flow, "released-products", CONNECTOR.config())) {
            sink.send(replay);
            sink.start();
            sink.awaitOutcomes(replay);
            assertThat(documents()).isEqualTo(stored);

            sink.send(events.stream().filter(event -> !event.isReplay()).toList());
            sink.awaitOutcomes(events);
            assertThat(documents()).isNotEqualTo(stored);
        }
    }

    /**
     * With another version source, every write could be older than the stored documents, and the sink would silently
     * skip all of them.
     */
    @Test
    void anotherVersionSourceThanTheStoredOneIsStillRefused() throws Exception {
        Map<String, String> config = ReplayedSink.withRequiredOptions(CONNECTOR.config());
        config.put("name", "released-products");
        config.put("version.from", "offset");

        assertThat(servers.worker(WorkerVersion.V4_4).rest().validate(Plugin.ELASTICSEARCH.type(), config))
                .containsOnlyKeys("version.from");
    }

    /** The current state of the restored documents, with their versions. */
    private List<JsonNode> documents() throws Exception {
        List<JsonNode> documents = new ArrayList<>();
        for (JsonNode document :
                ReleasedFile.stored("0.1.0-first/index/documents.json").json()) {
            ObjectNode current = (ObjectNode)
                    search.get(INDEX + "/_doc/" + document.path("_id").asText());
            if (document.at("/_source/deleted").asBoolean()) {
                // A delete wins a tie, so a repeated one writes the same marker with the same version again.
                current.remove("_seq_no");
            }
            documents.add(current);
        }
        return documents;
    }
}
