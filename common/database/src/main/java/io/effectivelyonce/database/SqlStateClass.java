package io.effectivelyonce.database;

import java.util.Map;

/**
 * Describes the class of a SQLSTATE (its first two characters), for messages about errors that have no description of
 * their own.
 */
public final class SqlStateClass {
    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("01", "a warning that counts as an error"),
            Map.entry("02", "no data"),
            Map.entry("08", "connection error"),
            Map.entry("0A", "feature not supported"),
            Map.entry("20", "case not found"),
            Map.entry("21", "cardinality violation"),
            Map.entry("22", "invalid data"),
            Map.entry("23", "constraint violation"),
            Map.entry("24", "invalid cursor state"),
            Map.entry("25", "invalid transaction state"),
            Map.entry("26", "unknown prepared statement"),
            Map.entry("27", "a trigger changed the same row"),
            Map.entry("28", "authentication failed"),
            Map.entry("2B", "other objects depend on it"),
            Map.entry("2D", "the transaction can't end here"),
            Map.entry("2F", "error in a routine"),
            Map.entry("38", "error in an external routine"),
            Map.entry("39", "invalid call of an external routine"),
            Map.entry("3D", "invalid database"),
            Map.entry("40", "transaction rolled back"),
            Map.entry("42", "invalid syntax, name or access"),
            Map.entry("44", "check option violation"),
            Map.entry("53", "insufficient resources"),
            Map.entry("54", "program limit exceeded"),
            Map.entry("55", "object not ready"),
            Map.entry("57", "ended by an operator"),
            Map.entry("58", "system error"),
            Map.entry("70", "interrupted"),
            Map.entry("F0", "error in the configuration"),
            Map.entry("HV", "error of a foreign table"),
            Map.entry("HY", "general error"),
            Map.entry("P0", "error in a PL/pgSQL function"),
            Map.entry("XA", "error of an XA transaction"),
            Map.entry("XX", "internal error"));

    private SqlStateClass() {}

    /** Returns the first two characters of a SQLSTATE, or an empty text if there is no SQLSTATE. */
    public static String of(String state) {
        return state.length() == 5 ? state.substring(0, 2) : "";
    }

    public static String nameOf(String state) {
        return NAMES.getOrDefault(of(state), "raised by a routine, an extension or the driver");
    }
}
