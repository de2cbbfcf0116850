package io.effectivelyonce.jdbc.comparison;

import java.util.List;

/** How the events write to the table {@code stock}. */
enum Way {
    ROWS_AND_DELETES,
    SOFT_DELETES,
    VERSIONS_AND_DELETES,
    VERSIONS,
    SUMS_AND_DELETES,
    GUARDED_UPSERT,
    GUARDED_UPDATE,
    INSERT_AND_UPDATE,
    /**
     * Has neither deletes nor versions, so that each change of a row is applied. Only the cases of busy rows use it.
     */
    ROWS;

    static final List<Way> USUAL = List.of(values()).subList(0, 8);
    static final List<Way> TABLE_MODE = List.of(values()).subList(0, 4);
    static final List<Way> STATEMENTS = List.of(values()).subList(4, 8);

    private static final String DELETES = "\nset: delete.enabled=true";
    private static final String VERSIONED = "\nset: version.from=header.version\nset: version.column=moves";
    private static final String SOFT = "\ngiven: ALTER TABLE stock ADD deleted boolean\nset: delete.mode=soft";

    /** Whether the table has to begin with a row for each key. */
    boolean needsRows() {
        return this == GUARDED_UPDATE || this == INSERT_AND_UPDATE;
    }

    /** The lines of a case, for a key of this type in this field of the events. */
    List<String> lines(String type, String field, boolean postgres) {
        String table = "table: " + field;
        String lines = switch (this) {
            case ROWS -> table;
            case ROWS_AND_DELETES -> table + DELETES;
            case SOFT_DELETES -> table + DELETES + SOFT;
            // The table deleted_rows can't tell that two spellings of such a key are equal.
            case VERSIONS_AND_DELETES -> table + DELETES + VERSIONED + (type.matches(".*loose|interval") ? SOFT : "");
            case VERSIONS -> table + VERSIONED;
            case SUMS_AND_DELETES ->
                "A: INSERT INTO stock (k, n) VALUES ($k, :q) "
                        + (postgres
                                ? "ON CONFLICT (k) DO UPDATE SET n = stock.n + excluded.n"
                                : "ON DUPLICATE KEY UPDATE n = n + VALUES(n)")
                        + "\nB: DELETE FROM stock WHERE k = $k";
            case GUARDED_UPSERT ->
                "all: INSERT INTO stock (k, n, moves) VALUES ($k, :n, :version) "
                        + (postgres
                                ? "ON CONFLICT (k) DO UPDATE SET n = excluded.n, moves = excluded.moves"
                                        + " WHERE stock.moves < excluded.moves"
                                : "ON DUPLICATE KEY UPDATE n = if(moves < VALUES(moves), VALUES(n), n),"
                                        + " moves = greatest(moves, VALUES(moves))");
            case GUARDED_UPDATE -> "all: UPDATE stock SET n = n - :signed, note = :text WHERE k = $k AND n >= :signed";
            case INSERT_AND_UPDATE ->
                "all: INSERT INTO orders VALUES (:scattered, :k, :text)\nall: UPDATE stock SET n = n + :q WHERE k = $k"
                        + "\nread: SELECT * FROM orders ORDER BY n";
        };
        return lines.replace("$k", ":" + field).lines().toList();
    }
}
