package io.effectivelyonce.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import io.effectivelyonce.sink.inspect.SearchCluster;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Sends the requests with which {@code move-index} copies and replaces an index. The new index stores the old index's
 * UUID in its {@code _meta}, so that a second run recognises the copy. The steps are {@link #create}, {@link #copy}
 * and, optionally, {@link #replaceOld}.
 *
 * @param from the name of the old index, or an alias of it
 * @param to the name of the new index
 */
record IndexMove(SearchCluster cluster, String from, String to) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The entry of the new index's {@code _meta} in which {@link #create} stores the old index's UUID. */
    private static final String COPY_OF = "effectively_once_copy_of";

    /**
     * The entry in which only a finished {@link #copy} stores {@link #oldSequenceNumbers}. It is missing if the copy is
     * unfinished, or was made by a version of the CLI that wrote neither this entry nor {@link #CHANGES}.
     */
    private static final String COPIED_SEQUENCE_NUMBERS = "effectively_once_copied_writes";

    /** The entry in which {@link #create} stores the patch from --changes, or an empty text. */
    private static final String CHANGES = "effectively_once_changes";

    /** The entry that a finished {@link #copy} adds if it has read through an alias that hides documents. */
    private static final String THROUGH_FILTER = "effectively_once_copied_through_filter";

    private static final Duration NO_TIME_LIMIT = Duration.ofDays(365);

    private static final String FINAL_PIPELINE = "final_pipeline";
    private static final String SHARDS = "number_of_shards";
    private static final String ON_PRIMARIES = "preference=_primary";

    /** These settings describe the old index itself. */
    private static final List<String> NOT_COPIED_SETTINGS =
            List.of("uuid", "creation_date", "provided_name", "version", "blocks", "resize", "history", "remote_store");

    /** Returns whether the old index's name is an alias of the new index. */
    boolean isReplaced() {
        return request("GET", path(from), null).has(to);
    }

    /**
     * Refuses an index whose {@code _source} lacks fields, because the copy would lack them and equal counts would hide
     * that.
     */
    void requireWholeSource() {
        JsonNode source = old().getValue().at("/mappings/_source");
        if (!source.path("enabled").asBoolean(true)
                || !source.path("includes").isEmpty()
                || !source.path("excludes").isEmpty()) {
            throw CommandException.refused(
                    from + " doesn't store complete documents (_source in its mapping), so a copy would lack"
                            + " fields. If its topics still have every document, point the sink at an empty index and"
                            + " replay");
        }
    }

    /**
     * Refuses an alias that chooses the documents' shard. The copy would keep that shard, but the sink writes the copy
     * without the alias, and so would update and delete its documents in other shards.
     */
    void requireNoRoutingByAlias(Optional<JsonNode> changes) {
        JsonNode index = old().getValue();
        // A patch can also remove the setting or spell it with dots, and then the number isn't known.
        JsonNode ofShards =
                changes.filter(patch -> patch.toString().contains(SHARDS)).orElse(index);
        boolean mayHaveSeveralShards = ofShards.at("/settings/index/" + SHARDS).asInt() != 1;
        if (index.path("aliases").path(from).has("index_routing") && mayHaveSeveralShards) {
            throw CommandException.refused("nothing was changed: the alias " + from + " routes the documents to one"
                    + " shard, so the sink would update and delete them in other shards of the copy. If its topics"
                    + " still have every document, point the sink at an empty index and replay");
        }
    }

    /** Returns whether the old name is an alias whose filter or routing hides documents from the copy. */
    boolean hidesDocuments() {
        Map.Entry<String, JsonNode> old = old();
        JsonNode alias = old.getValue().path("aliases").path(from);
        if (!alias.has("filter") && !alias.has("search_routing")) {
            return false;
        }
        try {
            // The index is counted first, so that a document which arrives in between doesn't count as hidden.
            return count(old.getKey()) > count(from);
        } catch (SearchCluster.RefusedException e) {
            if (e.status() != 403) {
                throw e;
            }
            // A user who may read only the alias can't see what it hides.
            return true;
        }
    }

    /**
     * Refuses to go on if the copy may lack hidden documents, because deleting the old index would lose them. Only the
     * copy's own count is certain, because it is taken after a refresh, while the sink is stopped.
     */
    void requireNothingHidden() {
        if (hidesDocuments() || metaOrMissing().has(THROUGH_FILTER)) {
            throw CommandException.refused(old().getKey()
                    + " is kept, because the filter or routing of an alias hides some of its documents from the copy;"
                    + " leave out --remove-old");
        }
    }

    /**
     * Refuses a copy that failed or was interrupted. A copy by an older CLI is accepted, because it records neither its
     * beginning nor its end.
     */
    void requireFinished() {
        JsonNode meta = metaOrMissing();
        boolean wasBegun = meta.has(CHANGES);
        boolean wasFinished = meta.has(COPIED_SEQUENCE_NUMBERS);
        if (wasBegun && !wasFinished) {
            throw CommandException.refused(
                    "nothing was changed: the sink already points to " + to + ", but the copy was"
                            + " never finished. Only if its topics still have what it has read since it got the new"
                            + " name, point the sink at " + from + " again, replay those records, delete " + to
                            + ", and run this command again");
        }
    }

    /** Returns whether the new index exists, and refuses an existing index that is not a copy of the old one. */
    boolean existsAsCopy() {
        JsonNode origin = old().getValue().at("/settings/index/uuid");
        JsonNode existing = request("GET", path(to), null);
        if (!existing.isMissingNode()
                && !existing.path(to).at("/mappings/_meta").path(COPY_OF).equals(origin)) {
            throw CommandException.refused(
                    to + " exists, and is not a copy that move-index made of " + from + "; choose another name");
        }
        return !existing.isMissingNode();
    }

    /** Creates the new index with the mappings and settings of the old one, and with the patch from --changes. */
    void create(Optional<JsonNode> changes) {
        ObjectNode definition = ((ObjectNode) old().getValue()).retain("mappings", "settings");
        JsonNode origin = definition.at("/settings/index/uuid");
        definition.withObject("/settings/index").remove(NOT_COPIED_SETTINGS);
        changes.ifPresent(patch -> merge(patch, definition));
        definition
                .withObject("/mappings/_meta")
                .put(COPY_OF, origin.asText())
                .put(CHANGES, changes.map(JsonNode::toString).orElse(""))
                // The old index has these entries if it is itself a copy.
                .remove(List.of(COPIED_SEQUENCE_NUMBERS, THROUGH_FILTER));
        // Without a recorded life, the entries of the old index's deletes belong to its UUID.
        ObjectNode ofSink = definition.withObject("/mappings/_meta/" + DeleteEntries.META);
        String oldName = old().getKey();
        if (!ofSink.path(DeleteEntries.OWNER).asText().equals(oldName)) {
            ofSink.withArrayProperty(DeleteEntries.LIVES).insert(0, origin.asText(oldName));
        }
        request("PUT", path(to), definition);
    }

    /** Refuses to continue if an earlier run created the new index with other changes to the mappings and settings. */
    void requireCreatedWith(JsonNode changes) {
        if (!existingMeta().path(CHANGES).asText().equals(changes.toString())) {
            throw CommandException.refused(
                    "an earlier run created " + to
                            + ", and not with these --changes; choose another --to, or leave out --changes to keep it as it is");
        }
    }

    /** Applies a JSON merge patch (RFC 7386) to the definition. */
    private static void merge(JsonNode patch, ObjectNode definition) {
        patch.forEachEntry((name, value) -> {
            if (value.isNull()) {
                definition.remove(name);
            } else if (value.isObject() && definition.get(name) instanceof ObjectNode inner) {
                merge(value, inner);
            } else {
                definition.set(name, value);
            }
        });
    }

    /** Returns the old index's name and its aliases. */
    Set<String> oldNames() {
        Map.Entry<String, JsonNode> old = old();
        Set<String> names = new HashSet<>(List.of(from, old.getKey()));
        old.getValue().path("aliases").fieldNames().forEachRemaining(names::add);
        return names;
    }

    String oldUuid() {
        return old().getValue().at("/settings/index/uuid").asText();
    }

    /**
     * Copies the documents that the new index lacks, records that the copy is finished, and returns the number of
     * documents. Throws if the old index was written meanwhile, or if the counts differ.
     */
    long copy(Report report) {
        long expected = refreshedCount(from);
        String sequenceNumbers = oldSequenceNumbers();
        Optional<String> finalPipeline = inheritedFinalPipeline();
        finalPipeline.ifPresent(name -> setFinalPipeline("_none"));
        String error = copyDocuments(expected, report);
        finalPipeline.ifPresent(this::setFinalPipeline);
        if (!sequenceNumbers.equals(oldSequenceNumbers())) {
            throw new CommandException("another client wrote to " + from
                    + " during the copy; stop that client, and delete " + to + " before you try again");
        }
        long copied = refreshedCount(to);
        if (!error.isEmpty() || copied != expected) {
            throw new CommandException(to + " has " + copied + " of " + expected + " documents"
                    + (error.isEmpty() ? "" : " (" + error + ")") + "; delete " + to + " before you try again");
        }
        recordAsFinished(sequenceNumbers);
        return copied;
    }

    /**
     * Returns the error, or an empty text if there was none. The CLI copies the documents itself if the server lacks
     * _reindex, or if only the primaries may be read, which _reindex can't be told.
     */
    private String copyDocuments(long expected, Report report) {
        boolean onlyPrimaries = hasLaggingReplicas(from);
        try {
            if (!onlyPrimaries) {
                return reindex(expected, report);
            }
        } catch (SearchCluster.RefusedException e) {
            if (!lacksReindex(e)) {
                throw e;
            }
        }
        return ScrollCopy.copy(
                cluster,
                path(from),
                onlyPrimaries ? "&" + ON_PRIMARIES : "",
                path(to),
                done -> report.progress("Copying", done, expected));
    }

    /** With OpenSearch's segment replication, a refresh doesn't wait for the replicas. */
    private boolean hasLaggingReplicas(String index) {
        return request("GET", path(index), null)
                .valueStream()
                .anyMatch(each ->
                        each.at("/settings/index/replication/type").asText().equalsIgnoreCase("SEGMENT"));
    }

    private void recordAsFinished(String sequenceNumbers) {
        ObjectNode finished = existingMeta().put(COPIED_SEQUENCE_NUMBERS, sequenceNumbers);
        if (hidesDocuments()) {
            finished.put(THROUGH_FILTER, from);
        }
        request("PUT", path(to) + "/_mapping", Map.of("_meta", finished));
    }

    /**
     * Returns the final pipeline that the new index has taken over from the old one. It has already processed the
     * documents and no request can bypass it, so {@link #copy} removes it from the settings while it copies. The result
     * is empty if --changes sets the pipeline, because that one is meant to transform the copied documents.
     */
    private Optional<String> inheritedFinalPipeline() {
        JsonNode pipeline = old().getValue().at("/settings/index").path(FINAL_PIPELINE);
        // Searching the text finds the key both in nested settings and as "index.final_pipeline".
        boolean isSetByChanges = existingMeta().path(CHANGES).asText().contains(FINAL_PIPELINE + "\":");
        return pipeline.isTextual() && !isSetByChanges ? Optional.of(pipeline.asText()) : Optional.empty();
    }

    private void setFinalPipeline(String name) {
        request("PUT", path(to) + "/_settings", Map.of("index", Map.of(FINAL_PIPELINE, name)));
    }

    private static boolean lacksReindex(SearchCluster.RefusedException error) {
        return error.path().startsWith("/_reindex")
                && (error.status() == 405 || error.getMessage().contains("no handler found"));
    }

    /**
     * Refuses to go on if the old index was written after the copy, because deleting the index would lose those writes.
     */
    void requireUnchanged() {
        JsonNode copied = existingMeta().path(COPIED_SEQUENCE_NUMBERS);
        if (copied.isTextual() && !copied.asText().equals(oldSequenceNumbers())) {
            throw CommandException.refused(
                    from + " is kept, because another client has written to it since the copy, and " + to
                            + " lacks those changes; find that writer, and delete " + from
                            + " yourself once it is no longer needed");
        }
    }

    /** Returns the new index's {@code _meta}. Call it only after the index has been created. */
    private ObjectNode existingMeta() {
        return (ObjectNode) metaOrMissing();
    }

    /** Returns the new index's {@code _meta}, which is a missing node if the index doesn't exist yet. */
    private JsonNode metaOrMissing() {
        return request("GET", path(to), null).path(to).at("/mappings/_meta");
    }

    /**
     * Returns the last sequence number of each shard, which every write raises. It is empty if the user may not read
     * statistics, or if the server has none, as a serverless project says with status 410.
     */
    private String oldSequenceNumbers() {
        Map<String, Long> shards = new TreeMap<>();
        try {
            request("GET", path(from) + "/_stats/docs?level=shards", null)
                    .findPath("shards")
                    .forEachEntry((shard, replicas) -> replicas.findValues("max_seq_no")
                            .forEach(last -> shards.merge(shard, last.asLong(), Math::max)));
        } catch (SearchCluster.RefusedException e) {
            if (e.status() != 403 && e.status() != 410) {
                throw e;
            }
        }
        return shards.values().stream().map(String::valueOf).collect(Collectors.joining(" "));
    }

    /**
     * Lets the server copy the documents with {@code _reindex}. Returns the error, or an empty text if there was none.
     */
    private String reindex(long expected, Report report) {
        // External versions keep each document's version. A conflict only means that an earlier run has copied it.
        ObjectNode body = JSON.createObjectNode().put("conflicts", "proceed");
        body.putObject("source").put("index", from);
        body.putObject("dest").put("index", to).put("version_type", "external").put("pipeline", "_none");
        String task = request("POST", "/_reindex?wait_for_completion=false", body)
                .path("task")
                .asText();
        JsonNode result = Polling.until(NO_TIME_LIMIT, () -> resultIfEnded(task, expected, report))
                .orElseThrow();
        // Only the error's type is shown, because its reason quotes the document.
        String error = result.at("/error/type")
                .asText(result.at("/response/failures/0/cause/type").asText());
        boolean hasSucceeded = error.isEmpty() && !result.path("response").has("canceled");
        return hasSucceeded ? "" : (error.isEmpty() ? "cancelled" : error) + ", see GET /_tasks/" + task;
    }

    private Optional<JsonNode> resultIfEnded(String task, long expected, Report report) {
        JsonNode state = request("GET", "/_tasks/" + task, null);
        if (state.isMissingNode()) {
            throw new CommandException("the server has lost the reindex task; run the command again");
        }
        report.progress(
                "Copying",
                state.at("/task/status/created").asLong()
                        + state.at("/task/status/version_conflicts").asLong(),
                expected);
        return Optional.of(state).filter(known -> known.path("completed").asBoolean());
    }

    /** Atomically deletes the old index, and moves its name and aliases to the new index. */
    void replaceOld() {
        Map.Entry<String, JsonNode> old = old();
        List<Object> actions = new ArrayList<>(List.of(
                Map.of("remove_index", Map.of("index", old.getKey())),
                Map.of("add", Map.of("index", to, "alias", old.getKey()))));
        old.getValue()
                .path("aliases")
                .forEachEntry((name, alias) -> actions.add(
                        Map.of("add", ((ObjectNode) alias).put("index", to).put("alias", name))));
        request("POST", "/_aliases", Map.of("actions", actions));
    }

    long count(String index) {
        JsonNode response =
                request("GET", path(index) + "/_count" + (hasLaggingReplicas(index) ? "?" + ON_PRIMARIES : ""), null);
        if (response.at("/_shards/successful").asInt(-1)
                != response.at("/_shards/total").asInt()) {
            throw new CommandException("not all shards of " + index + " respond; try again when they do");
        }
        return response.path("count").asLong();
    }

    private long refreshedCount(String index) {
        request("POST", path(index) + "/_refresh", null);
        return count(index);
    }

    /** Returns the old index's real name, with its aliases, mappings and settings. Each call asks the server. */
    private Map.Entry<String, JsonNode> old() {
        JsonNode indices = request("GET", path(from), null);
        if (indices.size() != 1 || indices.iterator().next().has("data_stream")) {
            throw new CommandException(from + " is not a single existing index; check --from");
        }
        return indices.properties().iterator().next();
    }

    /** Returns the response, or a missing node if the index or task doesn't exist. The body may be null. */
    private JsonNode request(String method, String path, Object body) {
        String json = body == null ? "" : JSON.valueToTree(body).toString();
        return cluster.ask(method, path, json).<JsonNode>map(JSON::valueToTree).orElseGet(JSON::missingNode);
    }

    static String path(String index) {
        return "/" + URLEncoder.encode(index, UTF_8);
    }
}
