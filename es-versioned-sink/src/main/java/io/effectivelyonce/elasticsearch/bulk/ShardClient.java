package io.effectivelyonce.elasticsearch.bulk;

import com.fasterxml.jackson.core.JsonGenerator;
import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.elasticsearch.client.HttpTransport;
import io.effectivelyonce.elasticsearch.client.NodeResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.NoResponse;
import io.effectivelyonce.elasticsearch.client.NodeResponse.Response;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.httpcommon.RequestBody;
import io.effectivelyonce.sink.json.JsonLineBuffer;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes shards sync their translog to disk, and gets their global checkpoints. Thread-safe. */
final class ShardClient {
    private static final Logger LOG = LoggerFactory.getLogger(ShardClient.class);

    /** The lowest possible version, so that an existing document with this ID isn't deleted. */
    private static final long VERSION = 0;

    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;

    private static final byte[] LINE_END = {'\n'};

    private final HttpTransport transport;
    private final String path;

    /** Indices whose statistics aren't available. A task logs that once. */
    private final Set<String> withoutStatistics = ConcurrentHashMap.newKeySet();

    /** @param readTimeout how long to wait for an answer */
    ShardClient(HttpTransport transport, Duration readTimeout) {
        this.transport = transport;
        this.path = BulkRequest.syncPath(readTimeout);
    }

    /** Makes the shards of these documents sync their translog. There is a result for each document. */
    List<SyncResult> sync(List<DocumentKey> documents) throws InterruptedException {
        List<byte[]> lines = documents.stream().map(ShardClient::operation).toList();
        NodeResponse reply = transport.post(path, RequestBody.plain(lines));
        if (reply instanceof NoResponse none) {
            return Collections.nCopies(documents.size(), new SyncResult.Unavailable(none.message()));
        }
        Response answered = (Response) reply;
        if (answered.isOutage()) {
            return Collections.nCopies(documents.size(), new SyncResult.Unavailable(answered.node() + ": " + answered));
        }
        return answered.json().get("items") instanceof List<?> items && items.size() == documents.size()
                ? items.stream().map(SyncResult::of).toList()
                : Collections.nCopies(documents.size(), new SyncResult.Refused());
    }

    /** Deletes a document that doesn't exist, in the shard of the given document. */
    private static byte[] operation(DocumentKey document) {
        JsonLineBuffer lines = new JsonLineBuffer().begin();
        JsonGenerator json = lines.json();
        try {
            json.writeStartObject();
            json.writeObjectFieldStart("delete");
            json.writeStringField("_index", document.index());
            json.writeStringField("_id", "effectively-once-sync");
            json.writeStringField("routing", document.routing().orElse(document.id()));
            json.writeNumberField("version", VERSION);
            json.writeStringField("version_type", "external_gte");
            json.writeEndObject();
            json.writeEndObject();
        } catch (IOException e) {
            throw JsonLineBuffer.unexpected(e);
        }
        lines.append(LINE_END);
        return lines.end();
    }

    /** Whether the {@link #globalCheckpoints} of this index are available, as far as is known. */
    boolean hasStatistics(String index) {
        return !withoutStatistics.contains(index);
    }

    /**
     * The global checkpoints of the shards of an index: each copy that may become the primary has all operations up to
     * its checkpoint on disk. Empty if they aren't available.
     */
    Map<Shard, Long> globalCheckpoints(String index) throws InterruptedException {
        if (!hasStatistics(index)) {
            return Map.of();
        }
        NodeResponse reply = transport.get("/" + URLEncoder.encode(index, StandardCharsets.UTF_8)
                + "/_stats/get?level=shards&filter_path=indices.*.shards.*.seq_no.global_checkpoint");
        if (!(reply instanceof Response answered) || answered.isOutage()) {
            return Map.of();
        }
        if (answered.status() == 200) {
            return checkpoints(index, answered.json());
        }
        if (answered.status() == UNAUTHORIZED || answered.status() == NOT_FOUND) {
            return Map.of(); // if this is not temporary, the next write fails with the same status
        }
        if (withoutStatistics.add(index)) {
            LOG.info(
                    "Replayed records for index {} are written again, because the server doesn't show which operations the replicas have"
                            + " ({}). Grant the privilege monitor on the index to make that faster",
                    PrintableText.of(index),
                    answered);
        }
        return Map.of();
    }

    private static Map<Shard, Long> checkpoints(String name, Map<String, Object> answer) {
        Map<Shard, Long> checkpoints = new HashMap<>();
        for (Object index : members(answer.get("indices")).values()) { // only one, even if the name is an alias
            members(members(index).get("shards")).forEach((number, copies) -> {
                for (Object copy : copies instanceof Collection<?> all ? all : List.of()) {
                    if (members(members(copy).get("seq_no")).get("global_checkpoint") instanceof Number checkpoint) {
                        // replicas receive the checkpoint later than the primary
                        checkpoints.merge(new Shard(name, (String) number), checkpoint.longValue(), Math::max);
                    }
                }
            });
        }
        return checkpoints;
    }

    private static Map<?, ?> members(Object json) {
        return json instanceof Map<?, ?> object ? object : Map.of();
    }
}
