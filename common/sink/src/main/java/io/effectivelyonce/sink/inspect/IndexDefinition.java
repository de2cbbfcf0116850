package io.effectivelyonce.sink.inspect;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The settings and mappings of an index, or of the indices behind an alias.
 *
 * @param json the server's response to a request for the index; empty if the index doesn't exist
 */
public record IndexDefinition(Map<String, Object> json) {
    private static final Pattern REWRITES =
            Pattern.compile("(default|final)_pipeline=(?!_none)|mode=(?i:synthetic|logsdb|time_series)"
                    + "|derived_source=\\{(translog=\\{[^}]*}, )?enabled=true");

    public static IndexDefinition read(SearchCluster cluster, String index) {
        String path = "/" + URLEncoder.encode(index, StandardCharsets.UTF_8);
        return new IndexDefinition(cluster.ask("GET", path, "").orElse(Map.of()));
    }

    /**
     * Returns whether a stored document may differ from the document that was sent, because the index has an ingest
     * pipeline, or a synthetic or derived source.
     */
    public boolean rewritesDocuments() {
        return REWRITES.matcher(json.toString()).find();
    }
}
