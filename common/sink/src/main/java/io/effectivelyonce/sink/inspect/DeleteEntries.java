package io.effectivelyonce.sink.inspect;

import io.effectivelyonce.sink.json.JsonObjects;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * The format of the entries in which the Elasticsearch sink stores the versions of its hard deletes, which the server
 * eventually discards. All entries are documents of one hidden index, and an entry's external version is that of the
 * newest delete.
 *
 * <p>An entry belongs to one <em>life</em>, or incarnation, of an index. A life is identified by an ID in the index's
 * {@code _meta}, which a restore preserves, and which a new index of the same name lacks. Until the sink has recorded a
 * life, it is the index's UUID.
 *
 * <p>A copy under another name begins a life of its own, so that its deletes don't affect the original. It still reads
 * the entries of the lives that it has inherited, because it may have replaced the original.
 */
public final class DeleteEntries {
    public static final String INDEX = "effectively-once-deletes";

    /** The request that {@link #lookUpBody} and {@link #versions} belong to. */
    public static final String LOOK_UP_PATH =
            "/" + INDEX + "/_mget?_source=false&filter_path=docs.found,docs._version,docs.error.type";

    /** The key of the sink's entries in {@code _meta}. */
    public static final String META = "effectively-once";

    /** The key of the lives among these entries, the newest first. */
    public static final String LIVES = "lives";

    /** The key of the name of the index to which the newest life belongs. */
    public static final String OWNER = "index";

    /** The key that says that the index may have entries. */
    public static final String IN_USE = "deletes";

    private static final int ID_BYTES = 16;

    private DeleteEntries() {}

    /** Returns the ID of a document's entry in each life. */
    public static List<String> ids(List<String> lives, String documentId, Optional<String> routing) {
        return lives.stream().map(life -> id(life, documentId, routing)).toList();
    }

    /** Returns the one of a document's entries that has the highest version, if any was found. */
    public static Optional<String> newest(List<String> ids, Map<String, Long> found) {
        return ids.stream().filter(found::containsKey).max(Comparator.comparing(found::get));
    }

    /** The ID is a hash, because a document's ID can be personal data. */
    private static String id(String life, String documentId, Optional<String> routing) {
        String route = routing.orElse("");
        String document = life + "|" + route.length() + "|" + route + "|" + documentId;
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(document.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, ID_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java runtime has SHA-256", e);
        }
    }

    public static String lookUpBody(List<String> ids) {
        return JsonObjects.text(Map.of("ids", ids));
    }

    /** Returns the type of the error with which the server has rejected a look-up of any entry. */
    public static Optional<String> error(Map<String, Object> response) {
        return documents(response)
                .flatMap(entry -> Stream.ofNullable(entry.get("error") instanceof Map<?, ?> error ? error : null))
                .map(error -> String.valueOf(error.get("type")))
                .findFirst();
    }

    /** Returns the versions of those entries that exist, by ID, or empty unless the response answers every ID. */
    public static Optional<Map<String, Long>> versions(List<String> ids, Map<String, Object> response) {
        List<Map<?, ?>> entries =
                documents(response).filter(entry -> entry.containsKey("found")).toList();
        if (entries.size() != ids.size()) {
            return Optional.empty();
        }
        Map<String, Long> versions = new HashMap<>();
        for (int i = 0; i < ids.size(); i++) {
            if (entries.get(i).get("_version") instanceof Number version) {
                versions.put(ids.get(i), version.longValue());
            }
        }
        return Optional.of(versions);
    }

    private static Stream<Map<?, ?>> documents(Map<String, Object> response) {
        return response.get("docs") instanceof List<?> documents
                ? documents.stream().filter(Map.class::isInstance).map(document -> (Map<?, ?>) document)
                : Stream.empty();
    }

    /** Looks entries up for the CLI. Returns the versions of those that exist, by ID. */
    public static Map<String, Long> lookUp(SearchCluster cluster, List<String> ids) {
        if (ids.isEmpty()) {
            return Map.of();
        }
        Map<String, Object> response =
                cluster.ask("POST", LOOK_UP_PATH, lookUpBody(ids)).orElse(Map.of());
        Optional<String> error = error(response);
        if (error.equals(Optional.of("index_not_found_exception"))) {
            return Map.of();
        }
        return versions(ids, response)
                .orElseThrow(() -> new ConnectException("index " + INDEX + " can't be read ("
                        + error.orElse("an incomplete response") + "); check that the connector's user may read it"));
    }

    /** Identifies an entry for an operator, who may have to remove it. */
    public static String describe(String id, long version) {
        return "the entry " + INDEX + "/_doc/" + id + " says that the document was deleted with version " + version;
    }
}
