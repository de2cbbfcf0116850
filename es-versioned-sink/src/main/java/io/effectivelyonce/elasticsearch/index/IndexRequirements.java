package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.sink.inspect.DeleteEntries;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The connector's requirements for an index.
 *
 * @param versionSource the selector that versions come from, in its canonical form
 * @param versionKey the option with that selector
 * @param acceptsOtherSource whether to accept an index with another version source, and to record the new one
 * @param deleteMode how documents are deleted
 * @param gcDeletes how long to keep the versions of deleted documents; empty for the server's default
 * @param creation how missing indices are created; empty if that is left to the server
 * @param derivedFields which missing fields an index gets from the schemas of records
 * @param acceptsRollover whether documents may be written once to a name that rolls over
 * @param acceptsUnguarded whether the sink continues if it may not write an index's {@code _meta}
 * @param namedByRecords whether records choose their index, in which case the loss of one index must not block the
 *     others
 * @param indicesExpire whether the names contain a timestamp, so that an index may be deleted on purpose
 */
public record IndexRequirements(
        String versionSource,
        String versionKey,
        boolean acceptsOtherSource,
        Deletes deleteMode,
        Optional<Duration> gcDeletes,
        Optional<CreateIndexRequest> creation,
        DerivedFields derivedFields,
        WriteTarget target,
        boolean usesPipeline,
        boolean acceptsRollover,
        boolean acceptsUnguarded,
        boolean namedByRecords,
        boolean indicesExpire,
        OptionEntries options) {

    /** How the connector deletes documents. */
    public enum Deletes {
        /** No document is removed. A soft delete is a write. */
        NONE,

        /** Documents are removed, and the versions of the deletes are stored in {@link DeleteEntries}. */
        HARD,

        /** The user accepts that an older event may restore a document, so entries are neither stored nor read. */
        UNREMEMBERED
    }

    /** Whether the sink stores an entry for each delete. */
    public boolean remembersDeletes() {
        return deleteMode == Deletes.HARD;
    }

    /** Whether an entry of a delete can stop a write to this index. */
    boolean readsDeleteEntries(IndexState.Concrete index) {
        return remembersDeletes()
                || (IndexMeta.hasDeleteEntries(index.meta())
                        && deleteMode != Deletes.UNREMEMBERED
                        && !target.writesOnce());
    }

    /** Returns the {@code _meta} for an index that the sink creates. */
    Map<String, Object> metaOfNewIndex(String index, Map<String, Object> configured) {
        Map<String, Object> meta = IndexMeta.withLives(
                options.addTo(IndexMeta.put(configured, target.writesOnce() ? "" : versionSource)),
                index,
                List.of(UUID.randomUUID().toString()));
        return remembersDeletes() ? IndexMeta.withDeleteEntries(meta, /* sinceCreation= */ true) : meta;
    }

    /** Returns the {@code _meta} that an existing index needs, or empty if it has that. */
    Optional<Map<String, Object>> missingMeta(IndexState.Concrete index) {
        Map<String, Object> meta = IndexMeta.put(index.meta(), versionSource);
        if (remembersDeletes() && !IndexMeta.hasDeleteEntries(meta)) {
            meta = IndexMeta.withDeleteEntries(meta, /* sinceCreation= */ false);
        }
        boolean needsOwnLife = IndexMeta.hasDeleteEntries(meta) && !IndexMeta.hasOwnLife(meta, index.name());
        return target.writesOnce() || (meta.equals(index.meta()) && !needsOwnLife)
                ? Optional.empty()
                : Optional.of(IndexMeta.withLives(options.addTo(meta), index.name(), index.lives()));
    }

    /** Says why a name that would become a data stream is refused. */
    static String whyDataStreamIsRefused(String name) {
        return "'" + name + "' matches a template that creates data streams only, which accept no writes with versions;"
                + " change " + IndexOptions.INDEX + IndexOptions.WRITE_ONCE_FIX;
    }

    /** Says why a name that rolls over is refused. */
    static String whyRolloverIsRefused(String name) {
        return "'" + name + "' " + IndexOptions.ROLLS_OVER + "; or " + Risk.ROLLOVER_DUPLICATES.howToAccept();
    }

    /** Says why an index that has replaced a deleted one is refused. */
    static String whyIncomplete(String name) {
        return "index '" + name + "' was deleted while the sink was running, so the present index of this name lacks"
                + " the earlier documents. Stop the connector, and delete the present index. Then restore a backup, or"
                + " let the sink create the index, and replay the topic from its beginning: see"
                + " docs/runbook/topics-and-indices.md#after-a-restore-of-an-index";
    }

    /** A pipeline may change the types of values, so behind one only an index without fields gets those of a schema. */
    DerivedFields derivedFields(IndexState.Concrete index) {
        return hasPipeline(index) && !index.mapping().properties().isEmpty() ? DerivedFields.NONE : derivedFields;
    }

    boolean hasPipeline(IndexState.Concrete index) {
        return usesPipeline || index.hasPipeline();
    }

    /** Why an index can't be written to as it is, by the option that causes the problem. */
    Map<String, String> problems(IndexState state) {
        Map<String, String> problems = new TreeMap<>();
        state.unsafeReason(target).ifPresent(why -> problems.put(IndexOptions.INDEX, why));
        if (target.writesOnce() && !acceptsRollover && state.isAliasOrDataStream()) {
            problems.putIfAbsent(IndexOptions.INDEX, whyRolloverIsRefused(state.name()));
        }
        if (state.indices().stream().anyMatch(index -> IndexMeta.isIncomplete(index.meta()))) {
            problems.putIfAbsent(IndexOptions.INDEX, whyIncomplete(state.name()));
        }
        if (problems.isEmpty() && !acceptsOtherSource && !target.writesOnce()) {
            state.indices().stream()
                    .map(index -> IndexMeta.versionSource(index.meta()))
                    .filter(source -> !source.isEmpty() && !source.equals(versionSource))
                    .findFirst()
                    .ifPresent(source -> problems.put(
                            versionKey,
                            "index '" + state.name() + "' has documents with versions from '" + source
                                    + "' (see _meta in its mapping), but this connector takes versions from '"
                                    + versionSource
                                    + "': if the new versions are lower, they would never change a document again; if they are"
                                    + " higher, out-of-order events with a version from the old source would be lost. Write to"
                                    + " a new index; or, if every new version is higher than all versions in the index, set "
                                    + IndexOptions.ON_OTHER_SOURCE + "=accept"));
        }
        state.writeIndex().map(options::problems).ifPresent(problems::putAll);
        return problems;
    }
}
