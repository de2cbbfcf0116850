package io.effectivelyonce.elasticsearch.index;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
        boolean usesPipeline) {

    /** How the connector deletes documents. */
    public enum Deletes {
        NONE,
        /** Documents are removed, so it matters how long the server keeps their versions. */
        HARD,
        /**
         * Documents are replaced with one that has only the soft-delete field, which goes through the index's own
         * pipelines.
         */
        SOFT
    }

    /** Whether documents are removed. */
    public boolean deletes() {
        return deleteMode == Deletes.HARD;
    }

    /** A pipeline may change the types of values, so behind one only an index without fields gets those of a schema. */
    DerivedFields derivedFields(IndexState.Concrete index) {
        return (usesPipeline || index.hasPipeline())
                        && !index.mapping().properties().isEmpty()
                ? DerivedFields.NONE
                : derivedFields;
    }

    /** Why an index can't be written to as it is, by the option that causes the problem. */
    Map<String, String> problems(IndexState state) {
        Map<String, String> problems = new TreeMap<>();
        state.unsafeReason(target).ifPresent(why -> problems.put(IndexOptions.INDEX, why));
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
                                    + " higher, late events with a version from the old source would be lost. Write to a new"
                                    + " index; or, if every new version is higher than all versions in the index, set "
                                    + IndexOptions.ON_OTHER_SOURCE
                                    + "=accept"));
        }
        return problems;
    }
}
