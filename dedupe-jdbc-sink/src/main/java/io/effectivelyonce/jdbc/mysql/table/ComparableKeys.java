package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.mysql.value.MySqlValues;
import io.effectivelyonce.jdbc.table.EncodedChange;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Gives keys a form that is equal if the server takes them for the same key, as it does {@code Abc} and {@code abc} by default. */
final class ComparableKeys {
    private static final int MOST_VALUES = 500;

    /** Room for the functions around a value. */
    private static final int EXPRESSION = 300;

    private ComparableKeys() {}

    /** The key of each change. All have one table and the same key columns. */
    static List<List<String>> of(SqlRunner runner, List<EncodedChange> rows) throws SQLException {
        List<List<String>> keys = rows.stream()
                .<List<String>>map(row -> new ArrayList<>(row.key()))
                .toList();
        EncodedChange first = rows.get(0);
        for (int column = 0; column < first.key().size(); column++) {
            MySqlType type = (MySqlType)
                    first.definition().column(first.keyNames().get(column)).type();
            if (type.family() == MySqlType.Family.TEXT) {
                collate(runner, keys, column, type);
            }
        }
        return keys;
    }

    /** Whether the column tells all texts apart. */
    static boolean isExact(MySqlType type) {
        return type.family() != MySqlType.Family.TEXT
                || (!pads(type) && type.collation().endsWith("_bin"));
    }

    private static boolean pads(MySqlType type) {
        return !type.collation().contains("nopad") && !type.collation().contains("_0900_");
    }

    private static void collate(SqlRunner runner, List<List<String>> keys, int column, MySqlType type)
            throws SQLException {
        boolean pads = pads(type);
        if (pads) {
            keys.forEach(key -> key.set(column, MySqlValues.withoutPadding(key.get(column))));
        }
        if (type.collation().endsWith("_bin")) {
            return;
        }
        String weigh = "WEIGHT_STRING(CONVERT(";
        String collated = " USING " + type.charset() + ") COLLATE " + type.collation() + ")";
        // other characters may weigh as much as a space
        String trim = pads ? "TRIM(TRAILING " + weigh + "' '" + collated + " FROM " : "(";
        for (List<List<String>> part :
                runner.split(keys, MOST_VALUES, key -> EXPRESSION + MySqlValues.size(key.get(column)))) {
            BoundSql sql = new BoundSql("SELECT ");
            sql.list(
                    part.size(),
                    ",",
                    i -> sql.add(trim)
                            .add(weigh)
                            .bind(part.get(i).get(column))
                            .add(collated)
                            .add(") AS w"));
            runner.query(sql, weights -> {
                for (int i = 0; i < part.size(); i++) {
                    part.get(i)
                            .set(column, type.collation() + ":" + HexFormat.of().formatHex(weights.getBytes(i + 1)));
                }
            });
        }
    }
}
