package io.effectivelyonce.cli.verify;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The table or index that follows a source table. Keys are the source's, in their canonical form. */
interface Copy extends AutoCloseable {
    /** A row of the copy, with its values by the names of the source's columns. Null is SQL's null. */
    record CopiedRow(Map<String, String> values, String version) {}

    /** How this column of the source is compared; empty if it can't be. */
    Optional<ValueKind> comparison(SqlTable.Column column);

    /** Whether it can't store a column of this name. */
    default boolean lacks(String column) {
        return false;
    }

    Map<List<String>, CopiedRow> find(List<SqlTable.Column> columns, Collection<List<String>> keys);

    /** Passes on all its keys, in pages. */
    void keys(Consumer<List<List<String>>> action);

    /** Whether the sink removes what the source has deleted. */
    boolean followsDeletes();

    @Override
    void close();
}
