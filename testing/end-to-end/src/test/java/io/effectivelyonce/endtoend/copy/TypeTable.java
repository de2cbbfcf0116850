package io.effectivelyonce.endtoend.copy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A source table for one column type.
 *
 * @param values the type's extremes in SQL
 */
record TypeTable(String name, String type, List<String> values) {

    /** How a row reaches Debezium. */
    enum Way {
        SNAPSHOT,
        LOG
    }

    /** One value in the source. The other columns of its row are null. */
    record Cell(TypeTable table, String column, String value, Way way, int id) {

        /** The column {@code a} has an array of the table's type. */
        String type() {
            return table.type() + (column.equals("a") ? "[]" : "");
        }
    }

    /** Reads the tables from a file of the folder {@code copy}. */
    static List<TypeTable> read(String file) throws IOException {
        List<TypeTable> tables = new ArrayList<>();
        for (String line : linesOf(file)) {
            List<String> parts = List.of(line.split(" \\| ", -1));
            tables.add(of(tables.size(), parts.get(0), parts.subList(1, parts.size())));
        }
        return tables;
    }

    static TypeTable of(int number, String type, List<String> values) {
        return new TypeTable("t" + number + "_" + type.replaceFirst("(?s)\\W*(\\w+).*", "$1"), type, values);
    }

    /** Returns the lines of a file of the folder {@code copy}, without comments and empty lines. */
    static List<String> linesOf(String file) throws IOException {
        try (InputStream in = TypeTable.class.getResourceAsStream("/copy/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        }
    }

    /** Adds a cell for each value to the cells of all tables, and gives it an id that none of them has. */
    void addCells(List<Cell> all, String column, Way way) {
        values.forEach(value -> all.add(new Cell(this, column, value, way, all.size() + 1)));
    }
}
