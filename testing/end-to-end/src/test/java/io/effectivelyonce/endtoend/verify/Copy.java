package io.effectivelyonce.endtoend.verify;

import java.util.List;
import java.util.Map;

/** The tables or indices that a sink writes, and the ways to damage them. A row is found by its column {@code n}. */
interface Copy {
    /** Creates what the sink needs for these tables, and returns its configuration. */
    Map<String, String> prepare(List<String> tables) throws Exception;

    /** Returns whether the sink accepts records with such a key. */
    boolean takes(KeyKind key);

    boolean canCompare(KeyKind key);

    int count(String table) throws Exception;

    void remove(String table, int row) throws Exception;

    void change(String table, int row) throws Exception;

    /** Remembers a row, which {@link #restore} writes again after the sink has deleted it. */
    void keep(String table, int row) throws Exception;

    void restore(String table) throws Exception;

    boolean has(String table, int row) throws Exception;

    /** Runs the deletes that {@code verify} has printed. */
    void run(List<String> deletes) throws Exception;
}
