package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.table.EncodedChange;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Normalizes keys so that they are equal in Java if MySQL's collation treats them as equal, like {@code Abc} and
 * {@code abc}.
 */
final class KeyNormalizer {
    private KeyNormalizer() {}

    /** Returns the normalized key of each change. All changes have one table and the same key columns. */
    static List<List<String>> of(SqlRunner runner, List<EncodedChange> rows) throws SQLException {
        List<List<String>> keys = rows.stream()
                .<List<String>>map(row -> new ArrayList<>(row.key()))
                .toList();
        EncodedChange first = rows.get(0);
        for (int column = 0; column < first.key().size(); column++) {
            MySqlType type = (MySqlType)
                    first.definition().column(first.keyNames().get(column)).type();
            if (type.family() == MySqlType.Family.TEXT) {
                int index = column;
                Map<String, String> forms = runner.collations()
                        .comparable(keys.stream().map(key -> key.get(index)).toList(), type);
                keys.forEach(key -> key.set(index, forms.get(key.get(index))));
            }
        }
        return keys;
    }
}
