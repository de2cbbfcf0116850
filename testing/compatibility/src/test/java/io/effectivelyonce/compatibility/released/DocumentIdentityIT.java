package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.compatibility.Servers;
import io.effectivelyonce.compatibility.SharedServers;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.HexFormat;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a record gets the document id and version that 0.5.0 gave it, because a replay relies on both. */
@ExtendWith(SharedServers.class)
class DocumentIdentityIT {
    private final SearchServer search;

    DocumentIdentityIT(Servers servers) {
        this.search = new SearchServer(servers.elasticsearch());
    }

    @ParameterizedTest
    @CsvSource({"00ff0a, 00ff0a", "0193df2a6c0070008000000000000001, 0193df2a-6c00-7000-8000-000000000001"})
    void keepsIdOfBytesAndVersionOfTimeHeader(String bytes, String id) throws Exception {
        SinkRecord record = PackagedSink.record(0, 0, "lamp", new SchemaAndValue(null, Map.of("name", "lamp")));
        record.headers().addBytes("sku", HexFormat.of().parseHex(bytes));
        record.headers().add("ce_time", "2024-10-04T12:34:56.789Z", Schema.OPTIONAL_STRING_SCHEMA);
        Map<String, String> config = Map.of(
                "connection.url", search.url(),
                "index.name.format", "released-identity",
                "document.id.from", "header.sku",
                "version.from", "header.ce_time");

        try (SinkTaskHarness task = Plugin.ELASTICSEARCH.sink().start(config)) {
            task.write(record);
        }

        assertThat(search.get("/released-identity/_doc/" + id).path("_version").asLong())
                .isEqualTo(1_728_045_296_789_000L);
    }
}
