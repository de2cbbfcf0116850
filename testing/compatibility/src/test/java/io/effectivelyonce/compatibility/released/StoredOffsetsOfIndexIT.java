package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.SharedServers;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the sink with an index of cc7c8925 whose versions are offsets. It has written the lamp from offset 0 and the desk from offset 1. */
@ExtendWith(SharedServers.class)
class StoredOffsetsOfIndexIT {
    private static final ReleasedFile FOLDER = ReleasedFile.of("cc7c8925/index");

    private final SearchServer search;

    StoredOffsetsOfIndexIT(Servers servers) {
        this.search = new SearchServer(servers.elasticsearch());
    }

    @Test
    void aReplayWritesOnlyTheNewEvent() throws Exception {
        try (SinkTaskHarness task = restore("released-offsets")) {
            task.write(
                    product(0, "lamp", "replayed", 0), product(1, "desk", "replayed", 0), product(2, "desk", "new", 0));
        }

        assertThat(name("released-offsets", "lamp")).isEqualTo("stored");
        assertThat(name("released-offsets", "desk")).isEqualTo("new");
    }

    @Test
    void aRecreatedTopicStopsTheTask() throws Exception {
        try (SinkTaskHarness task = restore("released-recreated")) {
            assertThatThrownBy(() -> task.write(product(0, "lamp", "new", 3_600_000)))
                    .hasStackTraceContaining("recreated");
        }
    }

    private SinkTaskHarness restore(String index) throws Exception {
        search.put("/" + index, FOLDER.resolve("index.json").json());
        for (JsonNode document : FOLDER.resolve("documents.json").json()) {
            search.put(
                    "/" + index + "/_doc/" + document.path("_id").asText() + "?version_type=external&version="
                            + document.path("_version").asLong(),
                    document.path("_source"));
        }
        return Plugin.ELASTICSEARCH.sink().start(config(search, index));
    }

    static Map<String, String> config(SearchServer search, String index) {
        return Map.of(
                "connection.url",
                search.url(),
                "index.name.format",
                index,
                "document.id.from",
                "key",
                "version.from",
                "offset");
    }

    private String name(String index, String id) throws IOException, InterruptedException {
        return search.get("/" + index + "/_source/" + id).path("name").asText();
    }

    static SinkRecord product(int offset, String sku, String name, long millisLater) {
        return PackagedSink.record(
                offset,
                offset,
                sku,
                new SchemaAndValue(null, Map.of("name", name)),
                PackagedSink.CREATED + millisLater);
    }
}
