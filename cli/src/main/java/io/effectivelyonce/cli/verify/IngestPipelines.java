package io.effectivelyonce.cli.verify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.sink.inspect.SearchCluster;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The ingest pipelines that process documents before they are indexed. */
final class IngestPipelines {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Set<String> visited = new HashSet<>();

    private final List<IngestProcessor> processors = new ArrayList<>();

    /**
     * Reads the pipelines with these names, and those that they call. A pipeline that the principal may not read counts
     * as writing no field.
     */
    IngestPipelines(SearchCluster cluster, List<String> names) {
        names.forEach(name -> add(cluster, name));
    }

    private void add(SearchCluster cluster, String name) {
        if (visited.add(name)) {
            String path = "/_ingest/pipeline/"
                    + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
            JsonNode listed = read(cluster, path).path(name).path("processors");
            processors.addAll(IngestProcessor.listOf(listed));
            for (JsonNode nested : listed.findValues("pipeline")) {
                if (nested.has("name")) {
                    add(cluster, nested.get("name").asText());
                }
            }
        }
    }

    private static JsonNode read(SearchCluster cluster, String path) {
        try {
            return JSON.valueToTree(cluster.ask("GET", path, "").orElse(Map.of()));
        } catch (SearchCluster.RefusedException e) {
            return JSON.missingNode();
        }
    }

    boolean exist() {
        return !visited.isEmpty();
    }

    /** Returns whether a processor is known to set, change or remove the field or a part of it. */
    boolean write(String field) {
        return processors.stream().anyMatch(processor -> processor.writes(field));
    }
}
