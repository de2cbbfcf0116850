package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.verify.SqlTable.Column;
import io.effectivelyonce.cli.verify.SqlTable.TableRow;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Reads the table or index into which a sink replicates a source table. Rows are identified by the source's primary
 * key, in its canonical form.
 */
interface CopyReader extends AutoCloseable {
    /** Returns why the copy's rows can't be found by the source's key; empty if they can. */
    Optional<String> keyLimit();

    /** Returns the copy's column for a column of the source; empty if the copy lacks it. */
    Optional<Column> counterpart(Column source);

    /**
     * Returns the rule by which the values of a source column are compared with the copy's; empty if they can't be
     * compared.
     */
    Optional<ValueKind> comparison(Column source);

    /**
     * Passes the keys to the action in their order, each with its row or with null, and holds only a few megabytes of
     * rows at a time. Besides the given columns of the copy, each row has its version, so that every write changes it.
     */
    void find(List<Column> columns, List<List<String>> keys, BiConsumer<List<String>, TableRow> action);

    /** Returns the value that the sink sends for this value of a column outside of the key, which may be null. */
    default String sent(Column source, String value) {
        return value;
    }

    /** Returns why the copy may store other values in this column than it gets; empty if nothing is known to. */
    default Optional<String> rewriter(Column source) {
        return Optional.empty();
    }

    /**
     * Returns whether values go through an ingest pipeline, which may also change a column in a way that its definition
     * doesn't show.
     */
    default boolean hasIngestPipeline() {
        return false;
    }

    /**
     * Describes what the sink has stored about a delete, for a key that {@link #find} has just passed on without a row.
     */
    default Optional<String> rememberedDelete(List<String> key) {
        return Optional.empty();
    }

    /** Passes all keys of the copy to the action, in pages. */
    void forEachKeyPage(Consumer<List<List<String>>> action);

    /**
     * Returns the statement or bulk action with which an operator can delete a row that {@link #find} has returned. It
     * specifies the row's version, so that it spares a row that the sink has written since.
     */
    String deletion(List<String> key, TableRow row);

    /** Returns whether the sink deletes a row from the copy when the source has deleted it. */
    boolean followsDeletes();

    @Override
    default void close() {}
}
