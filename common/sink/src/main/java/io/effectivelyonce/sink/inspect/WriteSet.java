package io.effectivelyonce.sink.inspect;

import java.util.OptionalLong;
import java.util.Set;

/**
 * The rows, documents or resources that a record writes, each as an object that is only compared for equality.
 *
 * @param touches what the record writes, as far as the sink knows that without reading the user's SQL
 * @param scope the records whose order matters: this record must not be written after a later one among them
 * @param version the version that orders the records of a key, or empty if their offsets order them
 * @param deletes whether the record deletes a document, or a row in table mode
 * @param columns the part of its row that a record with a version writes
 */
public record WriteSet(Set<Object> touches, Scope scope, OptionalLong version, boolean deletes, Columns columns) {
    /**
     * The columns that a record writes.
     *
     * @param areAll whether the record determines the whole row, so that it replaces every earlier version
     */
    public record Columns(Set<String> names, boolean areAll) {
        public static final Columns ALL = new Columns(Set.of(), true);
    }

    public WriteSet(Set<Object> touches, Scope scope, OptionalLong version, boolean deletes) {
        this(touches, scope, version, deletes, Columns.ALL);
    }

    /** The records among which the order of a write matters. A row stands for a document or an address too. */
    public enum Scope {
        NONE,
        ROW,
        KEY,
        ROW_AND_KEY,
        /** Every record of the sink's consumer name, whatever its key, partition and topic. */
        ALL
    }

    public static WriteSet of(Set<Object> touches, Scope scope) {
        return new WriteSet(touches, scope, OptionalLong.empty(), /* deletes= */ false);
    }
}
