package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.elasticsearch.client.ClusterClient;
import io.effectivelyonce.elasticsearch.client.NodeResponse.Response;
import io.effectivelyonce.sink.json.JsonObjects;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks whether a task could create a missing index, without creating it. The checks need the optional cluster
 * privilege {@code manage_index_templates}, and pass without it.
 */
final class IndexCreationValidator {
    /** Matches the errors that no index template could resolve, as a template could by defining an analyzer. */
    private static final Pattern CERTAIN_ERROR = Pattern.compile(
            "unknown setting|unknown parameter|unsupported parameters|No handler for type|mapper type .* does not exist");

    private final ClusterClient server;
    private final IndexRequirements rules;

    /** Null until they have been read. */
    private List<?> knownTemplates;

    IndexCreationValidator(ClusterClient server, IndexRequirements rules) {
        this.server = server;
        this.rules = rules;
    }

    /**
     * Returns the problems by the option that causes them. All indices share the templates, settings and mapping, so
     * only the first index needs requests.
     */
    Map<String, String> problems(String index, CreateIndexRequest creation) throws InterruptedException {
        Map<String, String> problems = new TreeMap<>();
        if (knownTemplates != null) {
            dataStreamProblem(index).ifPresent(why -> problems.put(IndexOptions.INDEX, why));
            return problems;
        }
        if (!(server.ask("GET", "/_index_template", "") instanceof Response response)
                || response.status() != 200
                || !(response.json().get("index_templates") instanceof List<?> templates)) {
            return problems;
        }
        knownTemplates = templates;
        dataStreamProblem(index).ifPresent(why -> problems.put(IndexOptions.INDEX, why));
        if (rules.target() != WriteTarget.DATA_STREAM) {
            rejection(index, "settings", creation.settings())
                    .ifPresent(why -> problems.put(IndexOptions.SETTINGS, why));
            rejection(index, "mappings", creation.mapping()).ifPresent(why -> problems.put(IndexOptions.MAPPING, why));
        }
        return problems;
    }

    private Optional<String> dataStreamProblem(String index) {
        boolean isDataStream = templateFor(index, knownTemplates)
                .filter(template -> template.containsKey("data_stream"))
                .isPresent();
        if (!isDataStream) {
            return rules.target() == WriteTarget.DATA_STREAM
                    ? Optional.of("data stream '" + index + "' doesn't exist, and no index template with data_stream"
                            + " matches its name; create such a template first")
                    : Optional.empty();
        }
        if (!rules.target().writesOnce()) {
            return Optional.of(IndexRequirements.whyDataStreamIsRefused(index));
        }
        return rules.acceptsRollover() ? Optional.empty() : Optional.of(IndexRequirements.whyRolloverIsRefused(index));
    }

    /** Of the templates that match a name, the server applies only the one with the highest priority. */
    private static Optional<Map<?, ?>> templateFor(String index, List<?> templates) {
        return templates.stream()
                .<Map<?, ?>>flatMap(entry ->
                        entry instanceof Map<?, ?> named && named.get("index_template") instanceof Map<?, ?> template
                                ? Stream.of(template)
                                : Stream.empty())
                .filter(template -> template.get("index_patterns") instanceof List<?> patterns
                        && patterns.stream().anyMatch(pattern -> matches(pattern.toString(), index)))
                .max(Comparator.comparingLong(
                        template -> template.get("priority") instanceof Number priority ? priority.longValue() : 0));
    }

    private static boolean matches(String pattern, String index) {
        return index.matches(
                Arrays.stream(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    /** Simulates a template with this part, because the server has no dry run for creating an index. */
    private Optional<String> rejection(String index, String part, Map<String, Object> content)
            throws InterruptedException {
        if (content.isEmpty()) {
            return Optional.empty();
        }
        String template = JsonObjects.text(Map.of(
                "index_patterns", List.of(index), "priority", Integer.MAX_VALUE, "template", Map.of(part, content)));
        if (!(server.ask("POST", "/_index_template/_simulate", template) instanceof Response response)
                || response.status() != 400) {
            return Optional.empty();
        }
        Object error = response.json().get("error");
        while (error instanceof Map<?, ?> cause) {
            if (cause.get("reason") instanceof String reason
                    && CERTAIN_ERROR.matcher(reason).find()) {
                return Optional.of("index '" + index + "' can't be created with these " + part + " (" + reason
                        + "); correct them");
            }
            error = cause.get("caused_by");
        }
        return Optional.empty();
    }
}
