package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.sink.event.MetadataFields;
import io.effectivelyonce.sink.event.VersionUnits;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.IndexDefinition;
import io.effectivelyonce.sink.inspect.SearchCluster;
import io.effectivelyonce.sink.json.JsonObjects;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Determines for the CLI whether records were applied. It compares the version of each record with that of the document
 * in the index, and also their contents if the versions are equal.
 */
final class DocumentVersionComparator {
    /** How many documents one request fetches with their contents, at most. */
    private static final int WHOLE_DOCUMENTS = 200;

    /**
     * What a record writes.
     *
     * @param document makes the document that the sink sends
     */
    record Write(BulkOperation operation, Supplier<String> document) {
        String index() {
            return operation.key().index();
        }
    }

    private final SearchCluster cluster;
    private final IndexRegistry indices;
    private final VersionType versionType;
    private final MetadataFields metadata;
    private final Function<String, Optional<IndexDefinition>> storingAsSent;
    private final boolean writesOnce;
    private final boolean replacesEqualVersions;
    private final boolean deletesWinTies;
    private final boolean sinkDeletes;
    private final Optional<String> softDeleteField;

    /**
     * @param storingAsSent loads an index into the registry, and returns its definition, or empty if the server may
     *     change its documents
     */
    DocumentVersionComparator(
            SearchCluster cluster,
            IndexRegistry indices,
            ElasticsearchSinkConfig config,
            MetadataFields metadata,
            Function<String, Optional<IndexDefinition>> storingAsSent) {
        this.cluster = cluster;
        this.indices = indices;
        this.versionType = config.versionType();
        this.metadata = metadata;
        this.storingAsSent = storingAsSent;
        this.writesOnce = config.target().writesOnce();
        this.replacesEqualVersions = config.versionType() == VersionType.EXTERNAL_GTE;
        this.deletesWinTies = config.deletesWinTies();
        this.sinkDeletes = config.onNull() == ElasticsearchSinkConfig.NullValues.DELETE
                || config.deleteWhen().isPresent();
        this.softDeleteField = config.softDeleteField();
    }

    /**
     * Returns the evidence for each write, in the same order. Contents are fetched only where the versions are equal.
     */
    List<Evidence> compare(List<Write> writes) {
        List<Map<?, ?>> versions = documents(writes, /* withSource= */ false);
        List<Evidence> found = new ArrayList<>();
        IntStream.range(0, writes.size()).forEach(i -> found.add(evidence(writes.get(i), versions.get(i))));
        consultDeleteEntries(writes, found);
        List<Integer> current = IntStream.range(0, writes.size())
                .filter(i -> found.get(i).finding() == Finding.APPLIED)
                .boxed()
                .toList();

        for (int from = 0; from < current.size(); from += WHOLE_DOCUMENTS) {
            List<Integer> page = current.subList(from, Math.min(current.size(), from + WHOLE_DOCUMENTS));
            SearchCluster.lookUpInParts(
                    page, i -> writes.get(i).index(), part -> compareContents(part, writes, versions, found));
        }
        return found;
    }

    /** Replaces the evidence of missing documents where the entries of deletes show whether they were deleted. */
    private void consultDeleteEntries(List<Write> writes, List<Evidence> found) {
        Map<Integer, List<String>> entries = new HashMap<>();
        for (int i = 0; i < writes.size(); i++) {
            if (found.get(i).finding() == Finding.ABSENT || found.get(i).finding() == Finding.ABSENT_OR_DELETED) {
                DocumentKey key = writes.get(i).operation().key();
                // This call loads the index into the registry.
                Optional<IndexDefinition> unused = storingAsSent.apply(key.index());
                List<String> lives = indices.livesWithDeleteEntries(key.index());
                if (!lives.isEmpty()) {
                    entries.put(i, DeleteEntries.ids(lives, key.id(), key.routing()));
                }
            }
        }
        Map<String, Long> deleted = DeleteEntries.lookUp(
                cluster, entries.values().stream().flatMap(List::stream).toList());
        entries.forEach((i, ids) -> {
            String entry = DeleteEntries.newest(ids, deleted).orElse(ids.get(0));
            BulkOperation operation = writes.get(i).operation();
            Long version = deleted.get(entry);
            if (version != null && operation.isStoppedByDelete(version, versionType)) {
                String reason = "version " + operation.version() + "; " + DeleteEntries.describe(entry, version);
                found.set(i, new Evidence(Finding.SUPERSEDED, reason));
            } else if ((version == null || version < operation.version())
                    && indices.hasEntriesOfAllDeletes(operation.key().index())) {
                found.set(i, new Evidence(Finding.ABSENT, found.get(i).reason()));
            }
        });
    }

    /**
     * Fetches the documents at these positions of the three lists, and replaces the evidence in {@code found} for those
     * whose contents differ.
     *
     * @param versions the documents without contents, as the first request has returned them
     */
    private void compareContents(
            List<Integer> positions, List<Write> writes, List<Map<?, ?>> versions, List<Evidence> found) {
        Iterator<Map<?, ?>> stored = documents(
                        positions.stream().map(writes::get).toList(), /* withSource= */ true)
                .iterator();
        for (int i : positions) {
            Map<?, ?> document = stored.next();
            // A task may have written a newer version between the two requests.
            boolean isUnchanged =
                    Objects.equals(document.get("_version"), versions.get(i).get("_version"));
            if (isUnchanged && losesToSoftDelete(writes.get(i), document.get("_source"))) {
                found.set(i, new Evidence(Finding.SUPERSEDED, found.get(i).reason() + " from a delete"));
            } else if (isUnchanged && hasOtherContents(writes.get(i), document.get("_source"))) {
                found.set(
                        i,
                        ofEqualVersion(
                                writes.get(i).operation(),
                                found.get(i).reason()
                                        + " with other contents: the document was edited, or two events have this"
                                        + " version, or a transform has changed"));
            } else if (hasVector(writes.get(i))) {
                found.set(
                        i,
                        new Evidence(
                                Finding.APPLIED,
                                found.get(i).reason()
                                        + "; vectors that the server leaves out of _source are not compared"));
            }
        }
    }

    private boolean losesToSoftDelete(Write write, Object source) {
        return deletesWinTies
                && !write.operation().deletes()
                && softDeleteField
                        .filter(field -> Map.of(field, true).equals(source))
                        .isPresent();
    }

    private boolean hasVector(Write write) {
        return storingAsSent
                .apply(write.index())
                .filter(IndexDefinition::hasVectors)
                .isPresent();
    }

    /** Returns the evidence for a record whose version the index has from something else. */
    private Evidence ofEqualVersion(BulkOperation operation, String reason) {
        if (operation.winsTie()) {
            return new Evidence(Finding.ABSENT, reason);
        }
        return new Evidence(replacesEqualVersions ? Finding.REPLACEABLE : Finding.OTHER_CONTENT, reason);
    }

    /**
     * A field that only one side has counts if it is the field of a soft delete, or if the record would replace the
     * document. In both cases a change could otherwise be taken for done and never be written.
     */
    private boolean hasOtherContents(Write write, Object source) {
        Optional<IndexDefinition> index = storingAsSent.apply(write.index());
        if (index.isEmpty()) {
            return false;
        }
        Object written = metadata.removedFrom(parsed(write.document().get()));
        Predicate<Object> mustBeOnBothSides =
                field -> (replacesEqualVersions || softDeleteField.equals(Optional.of(field)))
                        && index.get().storesField(field.toString());
        return differs(written, metadata.removedFrom(source), mustBeOnBothSides);
    }

    private List<Map<?, ?>> documents(List<Write> writes, boolean withSource) {
        String request = JsonObjects.text(Map.of(
                "docs",
                writes.stream().map(write -> write.operation().key().address()).toList()));
        Object answer = cluster.ask("POST", "/_mget?_source=" + withSource, request)
                .orElse(Map.of())
                .get("docs");
        if (!(answer instanceof List<?> documents) || documents.size() != writes.size()) {
            throw new ConnectException(
                    "the server doesn't respond like Elasticsearch or OpenSearch; check connection.url");
        }
        return documents.stream()
                .<Map<?, ?>>map(document -> (Map<?, ?>) document)
                .toList();
    }

    private static Object parsed(String document) {
        try {
            return JsonObjects.lenientObject(document.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A mapping can keep fields out of {@code _source}, so a field that only one side has is a difference only if the
     * predicate accepts it, or the top-level field around it.
     */
    private static boolean differs(Object written, Object stored, Predicate<Object> mustBeOnBothSides) {
        // Streams in place of these loops would overflow the stack in a deeply nested document.
        if (written instanceof Map<?, ?> fields) {
            Map<?, ?> others = stored instanceof Map<?, ?> map ? map : Map.of();
            Set<Object> names = new HashSet<>(fields.keySet());
            names.addAll(others.keySet());
            for (Object name : names) {
                boolean isRequired = mustBeOnBothSides.test(name);
                boolean isOnBothSides = fields.containsKey(name) && others.containsKey(name);
                if (isOnBothSides ? differs(fields.get(name), others.get(name), part -> isRequired) : isRequired) {
                    return true;
                }
            }
            return false;
        }
        if (written instanceof List<?> elements && stored instanceof List<?> others) {
            boolean differs = elements.size() != others.size();
            for (int i = 0; i < elements.size() && !differs; i++) {
                differs = differs(elements.get(i), others.get(i), mustBeOnBothSides);
            }
            return differs;
        }
        if (written instanceof Number one && stored instanceof Number other) {
            return decimal(one).compareTo(decimal(other)) != 0;
        }
        return !Objects.equals(written, stored);
    }

    private static BigDecimal decimal(Number number) {
        return number instanceof BigDecimal decimal ? decimal : new BigDecimal(number.toString());
    }

    private Evidence evidence(Write write, Map<?, ?> document) {
        BulkOperation operation = write.operation();
        String index = write.index();
        if (document.get("_version") instanceof Number stored) {
            int order = Long.compare(stored.longValue(), operation.version());
            String versions = "version " + operation.version() + "; " + index + " has version " + stored;
            if (order != 0) {
                boolean isStale = order > 0 && !VersionUnits.isLowerButLater(operation.version(), stored.longValue());
                return new Evidence(isStale ? Finding.SUPERSEDED : Finding.ABSENT, versions);
            }
            return operation.removes()
                    ? ofEqualVersion(operation, versions + ", so it still has the document that this record deletes")
                    : new Evidence(Finding.APPLIED, versions);
        }
        if (document.get("error") instanceof Map<?, ?> error) {
            if (writesOnce) {
                return new Evidence(
                        Finding.UNPROTECTED,
                        index + " can't look up a document by its ID, and doesn't detect duplicates across a rollover");
            }
            if (!"index_not_found_exception".equals(error.get("type"))) {
                throw new ConnectException("index " + index + " can't be read (" + error.get("type")
                        + "); check that it is open, and that the connector's user may read it");
            }
        }
        // The server reports the index that it searched, which for an alias is only the current index.
        if (writesOnce && document.get("_index") instanceof String searched && !searched.equals(index)) {
            return new Evidence(
                    Finding.UNPROTECTED,
                    index + " is an alias, so an index from before a rollover may have the document that " + searched
                            + " lacks");
        }
        if (operation.removes()) {
            return new Evidence(Finding.DELETED, "it deletes a document that " + index + " doesn't have");
        }
        // A sink that deletes softly today may have deleted hard before, so both modes count alike.
        return sinkDeletes
                ? new Evidence(Finding.ABSENT_OR_DELETED, index + " lacks the document")
                : new Evidence(Finding.ABSENT, index + " lacks the document");
    }
}
