package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.sink.inspect.DataStreams;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The indices that a name refers to, with the settings that matter for writes with versions.
 *
 * @param name the name of an index, an alias or a data stream
 * @param indices the indices that it refers to
 */
record IndexState(String name, List<Concrete> indices) {
    /**
     * An index.
     *
     * @param name the name of the index itself, not of an alias
     * @param uuid differs between indices that have had the same name in turn
     * @param rank outside a data stream, the highest is that of the index that takes the writes: the write index of an
     *     alias, or else the newest
     * @param ofDataStream whether it belongs to a data stream
     * @param ofTimeSeries whether it generates the IDs of its documents itself
     * @param rollsOver whether a lifecycle policy rolls the alias over to new indices
     * @param spreadsRouting whether documents with the same routing value may be in several shards
     * @param syncsTranslogLater whether it acknowledges writes before its translog is on disk
     * @param hasPipeline whether its settings name an ingest pipeline
     * @param meta the {@code _meta} of its mapping, which other programs use as well
     * @param mapping the types of its fields, and its rules for new ones
     */
    record Concrete(
            String name,
            String uuid,
            long rank,
            boolean ofDataStream,
            boolean ofTimeSeries,
            boolean rollsOver,
            boolean spreadsRouting,
            boolean syncsTranslogLater,
            boolean hasPipeline,
            Map<String, Object> meta,
            MappedField mapping) {
        /** Its own life, followed by the inherited ones. All tasks agree on them even before they are recorded. */
        List<String> lives() {
            List<String> lives = new ArrayList<>(IndexMeta.lives(meta));
            if (!IndexMeta.hasOwnLife(meta, name)) {
                // A serverless project shows no UUID.
                lives.add(0, uuid.isEmpty() ? name : uuid);
            }
            return lives;
        }

        /** Whether this is that index, or a restored or replicated copy of it. */
        boolean continues(Concrete earlier) {
            return uuid.equals(earlier.uuid)
                    || (!IndexMeta.entries(meta).isEmpty()
                            && IndexMeta.firstLife(meta).equals(IndexMeta.firstLife(earlier.meta)));
        }
    }

    /** The path of the request. Its filter keeps the response small even for thousands of fields. */
    static String path(String name) {
        return "/" + encoded(name)
                + "?filter_path=*.data_stream,*.aliases.**.is_write_index,*.mappings._meta"
                + ",*.mappings.properties.**.type,*.mappings.dynamic*,*.mappings.properties.**.format"
                + ",*.mappings.properties.**.dynamic,*.mappings.properties.**.enabled,*.mappings.enabled"
                + ",*.mappings.properties.**.copy_to,*.mappings.*_detection,*.settings.index";
    }

    static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Parses the response. Other JSON objects give no indices. */
    static IndexState of(String name, Map<String, Object> response) {
        List<Concrete> indices = new ArrayList<>();
        response.forEach((index, about) -> {
            if (about instanceof Map<?, ?> state) {
                indices.add(concrete(name, index, state));
            }
        });
        return new IndexState(name, List.copyOf(indices));
    }

    private static Concrete concrete(String name, String index, Map<?, ?> state) {
        Map<?, ?> settings = child(child(state, "settings"), "index");
        Map<?, ?> mapping = child(state, "mappings");
        Stream<Map<?, ?>> policies = Stream.of(
                child(settings, "lifecycle"),
                child(child(settings, "plugins"), "index_state_management"),
                child(child(settings, "opendistro"), "index_state_management"));
        return new Concrete(
                index,
                text(settings, "uuid"),
                Boolean.TRUE.equals(child(child(state, "aliases"), name).get("is_write_index"))
                        ? Long.MAX_VALUE
                        : created(settings),
                state.containsKey("data_stream"),
                text(settings, "mode").equals("time_series"),
                policies.anyMatch(policy -> text(policy, "rollover_alias").equals(name)),
                !Set.of("", "1").contains(text(settings, "routing_partition_size")),
                text(child(settings, "translog"), "durability").equalsIgnoreCase("async"),
                settings.containsKey("default_pipeline") || settings.containsKey("final_pipeline"),
                metaOf(mapping),
                new MappedField(mapping));
    }

    private static long created(Map<?, ?> settings) {
        String millis = text(settings, "creation_date");
        return millis.matches("\\d{1,18}") ? Long.parseLong(millis) : 0;
    }

    private static Map<?, ?> child(Map<?, ?> parent, String name) {
        return parent.get(name) instanceof Map<?, ?> child ? child : Map.of();
    }

    private static String text(Map<?, ?> parent, String name) {
        return parent.get(name) instanceof String text ? text : "";
    }

    @SuppressWarnings("unchecked") // the names in JSON objects are strings
    static Map<String, Object> metaOf(Map<?, ?> mapping) {
        return (Map<String, Object>) child(mapping, "_meta");
    }

    /** The index that takes the writes. */
    Optional<Concrete> writeIndex() {
        return indices.stream()
                .max(Comparator.comparingLong((Concrete index) -> DataStreams.generation(name, index.name()))
                        .thenComparingLong(Concrete::rank));
    }

    /** Whether the name is that of an alias or a data stream, so that another index can take the next write. */
    boolean isAliasOrDataStream() {
        return indices.stream().anyMatch(index -> !index.name().equals(name));
    }

    /** Whether the same index takes the writes. The rank tells apart most indices that had the same name in turn. */
    boolean hasSameWriteIndex(IndexState other) {
        return writeIndex().map(Concrete::name).equals(other.writeIndex().map(Concrete::name))
                && writeIndex().map(Concrete::rank).equals(other.writeIndex().map(Concrete::rank));
    }

    /** Why documents can't be written safely under this name; empty if they can. */
    Optional<String> unsafeReason(WriteTarget target) {
        if (indices.stream().anyMatch(Concrete::ofTimeSeries)) {
            return Optional.of("'" + name
                    + "' is an index in time_series mode, which accepts no document IDs; specify another index");
        }
        return target.writesOnce() ? Optional.empty() : whyVersionsFail().map(why -> why + IndexOptions.WRITE_ONCE_FIX);
    }

    private Optional<String> whyVersionsFail() {
        if (indices.stream().anyMatch(Concrete::ofDataStream)) {
            return Optional.of(
                    "'" + name + "' is a data stream, which accepts no writes with versions; specify an index instead");
        }

        if (indices.size() > 1) {
            return Optional.of("'" + name + "' is an alias of " + indices.size()
                    + " indices, and a version protects a document within one index only; specify one index instead");
        }
        if (indices.stream().anyMatch(Concrete::rollsOver)) {
            return Optional.of("'" + name
                    + "' is an alias that a lifecycle policy rolls over to new indices, and a version protects"
                    + " a document within one index only; specify an index that no policy rolls over");
        }
        return Optional.empty();
    }
}
