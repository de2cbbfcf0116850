package io.effectivelyonce.elasticsearch.bulk;

import io.effectivelyonce.sink.json.JsonObjects;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A bulk request that shows whether a node accepts bulk requests, without changing anything. Its only operation indexes
 * a document in the given index, so it is processed like any other, including the ingest pipeline. The operation itself
 * always fails:
 *
 * <ul>
 *   <li>It requires an alias, so a missing index isn't created.
 *   <li>If there is an alias, the operation requires a sequence number that no shard reaches, which causes a conflict.
 *   <li>Its document is empty but valid JSON, because Elasticsearch 8 rejects the whole request if its pipeline can't
 *       parse a document.
 * </ul>
 */
final class NoOpBulkRequest {
    private static final String BODY = """
            {"index":{"_index":%s,"_id":"effectively-once-control","require_alias":true,\
            "if_seq_no":9223372036854775807,"if_primary_term":1%s}}
            {}
            """;

    private NoOpBulkRequest() {}

    /**
     * @param pipeline the connector's pipeline, without which a cluster that has no ingest node would accept the probe
     */
    static byte[] body(String index, Optional<String> pipeline) {
        String pipelineField = pipeline.isPresent() ? ",\"pipeline\":" + JsonObjects.text(pipeline.get()) : "";
        return BODY.formatted(JsonObjects.text(index), pipelineField).getBytes(StandardCharsets.UTF_8);
    }
}
