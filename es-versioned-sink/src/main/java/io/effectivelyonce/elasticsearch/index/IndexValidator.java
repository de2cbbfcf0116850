package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.elasticsearch.client.ClusterClient;
import io.effectivelyonce.elasticsearch.client.NodeResponse.Response;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import io.effectivelyonce.sink.json.JsonObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the configuration against an index, without changing the index. */
public final class IndexValidator {
    private final ClusterClient server;
    private final IndexRequirements rules;
    private final String credentialsKey;
    private final IndexCreationValidator missingIndices;

    /** @param credentialsKey the option to check if a privilege is missing */
    public IndexValidator(ClusterClient server, IndexRequirements rules, String credentialsKey) {
        this.server = server;
        this.rules = rules;
        this.credentialsKey = credentialsKey;
        this.missingIndices = new IndexCreationValidator(server, rules);
    }

    /** The privileges that the credentials lack. Only Elasticsearch with its built-in security reports them. */
    public Optional<String> missingPrivileges(List<String> indices) throws InterruptedException {
        List<String> needed = new ArrayList<>(List.of("write", "view_index_metadata"));
        rules.creation().ifPresent(creation -> needed.add("create_index"));
        List<Map<String, List<String>>> grants = new ArrayList<>();
        if (!indices.isEmpty()) {
            grants.add(Map.of("names", indices, "privileges", needed));
        }
        if (rules.remembersDeletes()) {
            grants.add(Map.of("names", List.of(DeleteEntries.INDEX), "privileges", DeleteEntryClient.PRIVILEGES));
        }
        if (grants.isEmpty()) {
            return Optional.empty();
        }
        String request = JsonObjects.text(Map.of("index", grants));
        if (!(server.ask("POST", "/_security/user/_has_privileges", request) instanceof Response response)
                || response.status() != 200) {
            return Optional.empty();
        }
        List<String> missing = new ArrayList<>();
        if (response.json().get("index") instanceof Map<?, ?> byIndex) {
            byIndex.forEach((index, has) -> {
                if (has instanceof Map<?, ?> privileges) {
                    privileges.forEach((privilege, granted) -> {
                        if (Boolean.FALSE.equals(granted)) {
                            missing.add(privilege + " on '" + index + "'");
                        }
                    });
                }
            });
        }
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String lacks = "the role of " + credentialsKey + " lacks privileges: " + String.join(", ", missing);
        return Optional.of((lacks.contains(DeleteEntries.INDEX) ? lacks + ". " + DeleteEntryClient.FIX : lacks)
                + ". The role needs these entries:\n" + JsonObjects.text(Map.of("indices", grants)));
    }

    /** The problems, by the option that causes them. Empty during an outage, because the task checks again. */
    public Map<String, String> problems(String index) throws InterruptedException {
        if (!(server.ask("GET", IndexState.path(index), "") instanceof Response response) || response.isOutage()) {
            return Map.of();
        }
        return switch (response.status()) {
            case 200 -> rules.problems(IndexState.of(index, response.json()));
            case 401, 403 ->
                Map.of(
                        credentialsKey,
                        "may not read index '" + index + "' (" + response
                                + "); it needs the privilege view_index_metadata there");
            case 404 ->
                rules.creation().isPresent()
                        ? missingIndices.problems(index, rules.creation().get())
                        : Map.of();
            default -> Map.of();
        };
    }
}
