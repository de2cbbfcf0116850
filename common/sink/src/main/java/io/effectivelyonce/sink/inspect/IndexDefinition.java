package io.effectivelyonce.sink.inspect;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings and mappings of an index, or of the indices behind an alias.
 *
 * @param json the server's response to a request for the index; empty if the index doesn't exist
 */
public record IndexDefinition(Map<String, Object> json) {
    private static final Pattern SYNTHETIC_SOURCE = Pattern.compile("mode=(?i:synthetic|logsdb|time_series)");

    private static final Set<String> VECTORS = Set.of("dense_vector", "sparse_vector", "rank_vectors");

    public static IndexDefinition read(SearchCluster cluster, String index) {
        String path = "/" + URLEncoder.encode(index, StandardCharsets.UTF_8);
        return new IndexDefinition(cluster.ask("GET", path, "").orElse(Map.of()));
    }

    /**
     * Returns whether a stored document may differ from the document that was sent, because the index has an ingest
     * pipeline, or a synthetic or derived source.
     */
    public boolean rewritesDocuments() {
        return !ingestPipelines().isEmpty() || rebuildsSource();
    }

    /** Returns whether the index has a synthetic or derived source, in which any value may have another form. */
    public boolean rebuildsSource() {
        return SYNTHETIC_SOURCE.matcher(json.toString()).find()
                || setting("derived_source.enabled").anyMatch("true"::equals);
    }

    /** Returns whether the mapping certainly keeps this top-level field in {@code _source}, with all of its parts. */
    public boolean storesField(String field) {
        String top = field.split("\\.", 2)[0];
        return values("mappings._source.enabled").noneMatch(Boolean.FALSE::equals)
                && !hasVector(top)
                && patterns("includes").findAny().isEmpty()
                && patterns("excludes")
                        .map(pattern -> pattern.split("\\.", 2)[0])
                        .noneMatch(first -> first.contains("*") || first.equals(top));
    }

    /**
     * Returns whether this top-level field is or contains a vector. Elasticsearch leaves vectors out of {@code _source}
     * since 9.2, and returns other digits if it is asked for them.
     */
    public boolean hasVector(String field) {
        return values("mappings.properties")
                .anyMatch(fields -> fields instanceof Map<?, ?> byName && isOrContainsVector(byName.get(field)));
    }

    public boolean hasVectors() {
        return values("mappings").anyMatch(IndexDefinition::isOrContainsVector);
    }

    private static boolean isOrContainsVector(Object field) {
        return field instanceof Map<?, ?> definition
                && (VECTORS.contains(String.valueOf(definition.get("type")))
                        || (definition.get("properties") instanceof Map<?, ?> fields
                                && fields.values().stream().anyMatch(IndexDefinition::isOrContainsVector)));
    }

    /**
     * Returns the lives to which the index's {@link DeleteEntries} belong, if its mapping says that it may have any.
     */
    public List<String> livesWithDeleteEntries() {
        String ours = "mappings._meta." + DeleteEntries.META + ".";
        return values(ours + DeleteEntries.IN_USE)
                .flatMap(inUse -> values(ours + DeleteEntries.LIVES))
                .flatMap(value -> value instanceof List<?> lives ? lives.stream() : Stream.empty())
                .map(Object::toString)
                .toList();
    }

    private Stream<String> patterns(String list) {
        return values("mappings._source." + list)
                .flatMap(value -> value instanceof List<?> patterns ? patterns.stream() : Stream.of(value))
                .map(Object::toString);
    }

    /** Returns the names of the default pipelines and the final pipelines. */
    public List<String> ingestPipelines() {
        return Stream.concat(setting("default_pipeline"), setting("final_pipeline"))
                .filter(name -> !name.equals("_none"))
                .distinct()
                .toList();
    }

    /** Returns the value that each index has for a setting. The name is given without its prefix {@code index.}. */
    private Stream<String> setting(String name) {
        return values("settings.index." + name).map(Object::toString);
    }

    private Stream<Object> values(String path) {
        Stream<Object> values = json.values().stream();
        for (String part : path.split("\\.", -1)) {
            values = values.flatMap(value -> Stream.ofNullable(value instanceof Map<?, ?> map ? map.get(part) : null));
        }
        return values;
    }
}
