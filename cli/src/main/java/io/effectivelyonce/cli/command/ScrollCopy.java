package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.json.JsonObjects;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Copies documents and their versions with scroll and bulk requests, for servers on which {@code _reindex} can't be
 * used.
 */
final class ScrollCopy {

    private static final String KEPT = "5m";

    private ScrollCopy() {}

    /**
     * Returns the type of the first error, or an empty text if there was none.
     *
     * @param parameters further parameters of the search, each after an ampersand
     */
    static String copy(
            SearchCluster cluster, String fromPath, String parameters, String toPath, LongConsumer onCopied) {
        Map<String, Object> page = post(
                cluster,
                fromPath + "/_search?scroll=" + KEPT + parameters,
                JsonObjects.text(Map.of("size", 200, "version", true, "sort", List.of("_doc"))));
        long done = 0;
        while (page.get("hits") instanceof Map<?, ?> found
                && found.get("hits") instanceof List<?> hits
                && !hits.isEmpty()) {
            String bulk = hits.stream().map(hit -> lines((Map<?, ?>) hit)).collect(Collectors.joining());
            for (Object item : (List<?>)
                    post(cluster, toPath + "/_bulk?pipeline=_none", bulk).get("items")) {
                if (((Map<?, ?>) ((Map<?, ?>) item).get("index")).get("error") instanceof Map<?, ?> error
                        && !"version_conflict_engine_exception".equals(error.get("type"))) {
                    return String.valueOf(error.get("type"));
                }
            }
            done += hits.size();
            onCopied.accept(done);
            page = post(
                    cluster,
                    "/_search/scroll",
                    JsonObjects.text(Map.of("scroll", KEPT, "scroll_id", page.get("_scroll_id"))));
        }
        return "";
    }

    private static String lines(Map<?, ?> hit) {
        Map<String, Object> address = new HashMap<>(
                Map.of("_id", hit.get("_id"), "version", hit.get("_version"), "version_type", "external"));
        Optional.ofNullable(hit.get("_routing")).ifPresent(routing -> address.put("routing", routing));
        return JsonObjects.text(Map.of("index", address)) + "\n" + JsonObjects.text(hit.get("_source")) + "\n";
    }

    private static Map<String, Object> post(SearchCluster cluster, String path, String json) {
        return cluster.ask("POST", path, json)
                .orElseThrow(() ->
                        new CommandException("the server has lost the search or an index; run the command again"));
    }
}
