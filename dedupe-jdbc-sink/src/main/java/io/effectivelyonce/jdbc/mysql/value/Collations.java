package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Asks the server which texts are equal in a column's collation. By default, {@code Abc} and {@code abc} are. */
public record Collations(Connection connection, PacketLimit packets) {
    private static final int MAX_VALUES = 500;

    /** This many bytes are reserved for the function calls around each value in the query. */
    private static final int EXPRESSION = 300;

    /**
     * Returns whether two different texts are always different values in the column, which is not so if it ignores case
     * or trailing spaces.
     */
    public static boolean isExact(MySqlType type) {
        return type.family() != MySqlType.Family.TEXT
                || (!pads(type) && type.collation().endsWith("_bin"));
    }

    private static boolean pads(MySqlType type) {
        return !type.collation().contains("nopad") && !type.collation().contains("_0900_");
    }

    /**
     * Maps each text to a normal form that is the same for all texts that the column treats as equal. The versions of
     * deleted rows are stored under these forms.
     */
    public Map<String, String> comparable(Collection<String> texts, MySqlType type) throws SQLException {
        Map<String, String> forms = new HashMap<>();
        texts.forEach(text -> forms.put(text, pads(type) ? MySqlValues.withoutPadding(text) : text));
        if (type.collation().endsWith("_bin")) {
            return forms;
        }
        String weight = "WEIGHT_STRING(CONVERT(%s USING " + type.charset() + ") COLLATE " + type.collation() + ")";
        // The padding is trimmed from the weights, because other characters may have the same weight as a space.
        String trim = pads(type) ? "TRIM(TRAILING " + weight.formatted("' '") + " FROM " : "(";
        String item = trim + weight.formatted("?") + ") AS w";
        for (List<String> part :
                packets.split(List.copyOf(forms.keySet()), MAX_VALUES, text -> EXPRESSION + MySqlValues.size(text))) {
            Sql.RowUser weights = row -> {
                for (int i = 0; i < part.size(); i++) {
                    forms.put(
                            part.get(i), type.collation() + ":" + HexFormat.of().formatHex(row.getBytes(i + 1)));
                }
            };
            Sql.forEach(
                    connection,
                    "SELECT " + Sql.repeated(part.size(), item),
                    weights,
                    part.stream().map(forms::get).toArray());
        }
        return forms;
    }
}
