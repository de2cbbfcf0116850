package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Asks the server which strings are equal in a column's collation. By default, {@code Abc} equals {@code abc}. */
public record Collations(Connection connection, PacketLimit packets) {

    private static boolean pads(MySqlType type) {
        return !type.collation().contains("nopad") && !type.collation().contains("_0900_");
    }

    /**
     * Maps each string to a normal form that is the same for all strings that the column treats as equal. The versions
     * of deleted rows are stored under these forms.
     *
     * @throws RecordException if a string has a character that the column can't store
     */
    public Map<String, String> comparable(Collection<String> texts, MySqlType type) throws SQLException {
        requireCharacters(texts, type);
        Map<String, String> forms = new HashMap<>();
        texts.forEach(text -> forms.put(text, pads(type) ? MySqlValues.withoutPadding(text) : text));
        if (type.collation().endsWith("_bin")) {
            return forms;
        }
        String weight = "WEIGHT_STRING(" + JsonTable.value(0, type) + ")";
        // The padding is trimmed from the weights, because other characters may have the same weight as a space.
        String trimmed = pads(type)
                ? "TRIM(TRAILING WEIGHT_STRING(" + JsonTable.inCollation("' '", type) + ") FROM " + weight + ")"
                : weight;
        List<String> distinct = List.copyOf(forms.keySet());
        List<String> rows = distinct.stream()
                .map(text -> JsonTable.row(List.of(forms.get(text))))
                .toList();
        int done = 0;
        for (List<String> part : packets.split(rows, Integer.MAX_VALUE, MySqlValues::size)) {
            List<String> ofPart = distinct.subList(done, done + part.size());
            Sql.forEach(
                    connection,
                    "SELECT k.n, " + trimmed + " FROM " + JsonTable.sql(1),
                    row -> forms.put(
                            ofPart.get(row.getInt(1) - 1),
                            type.collation() + ":" + HexFormat.of().formatHex(row.getBytes(2))),
                    JsonTable.document(part));
            done += part.size();
        }
        return forms;
    }

    /** The server converts a character that the column lacks to a question mark, which would name another row. */
    private void requireCharacters(Collection<String> texts, MySqlType type) throws SQLException {
        if (MySqlTextEncoder.checksCharacters(type.charset())) {
            return;
        }
        String converted = "CONVERT(" + JsonTable.value(0, type) + " USING utf8mb4) COLLATE utf8mb4_bin";
        String query = "SELECT k.n FROM " + JsonTable.sql(1) + " WHERE " + countOthers(converted) + " < "
                + countOthers("k.c0") + " LIMIT 1";
        List<String> rows =
                texts.stream().map(text -> JsonTable.row(List.of(text))).toList();
        for (List<String> part : packets.split(rows, Integer.MAX_VALUE, MySqlValues::size)) {
            if (Sql.text(connection, query, JsonTable.document(part)).isPresent()) {
                throw MySqlTextEncoder.unsupportedCharacter(type);
            }
        }
    }

    /** Returns the SQL that counts the characters of a string, apart from its question marks. */
    private static String countOthers(String text) {
        return "CHAR_LENGTH(REPLACE(" + text + ", '?', ''))";
    }
}
