package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.jdbc.mysql.value.AsciiKeys;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.table.EncodedChange;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Normalizes keys so that they are equal in Java if MySQL's collation treats them as equal, like {@code Abc} and
 * {@code abc}. All changes of a call have one table and the same key columns.
 */
final class KeyNormalizer {
    /** Chooses how the texts of one column are normalized. */
    private interface TextForm {
        UnaryOperator<String> of(List<String> texts, MySqlType type) throws SQLException;
    }

    private KeyNormalizer() {}

    /** Returns the key of each change in the form under which the version of a deleted row is stored. */
    static List<List<String>> stored(SqlRunner runner, List<EncodedChange> rows) throws SQLException {
        return normalize(rows, (texts, type) -> runner.collations().comparable(texts, type)::get);
    }

    /** Returns keys that mostly need no query. They can only be compared with each other, and must not be stored. */
    static List<List<String>> withinBatch(SqlRunner runner, List<EncodedChange> rows) throws SQLException {
        return normalize(
                rows,
                (texts, type) -> AsciiKeys.canCompare(texts, type.collation())
                        ? AsciiKeys::normalized
                        : runner.collations().comparable(texts, type)::get);
    }

    private static List<List<String>> normalize(List<EncodedChange> rows, TextForm form) throws SQLException {
        List<List<String>> keys = rows.stream()
                .<List<String>>map(row -> new ArrayList<>(row.key()))
                .toList();
        EncodedChange first = rows.get(0);
        for (int column = 0; column < first.key().size(); column++) {
            MySqlType type = (MySqlType)
                    first.definition().column(first.keyNames().get(column)).type();
            if (type.family() == MySqlType.Family.TEXT) {
                int index = column;
                UnaryOperator<String> normalizer =
                        form.of(keys.stream().map(key -> key.get(index)).toList(), type);
                keys.forEach(key -> key.set(index, normalizer.apply(key.get(index))));
            }
        }
        return keys;
    }
}
