package io.effectivelyonce.postgres;

/** Names of tables, columns and roles in SQL. */
public final class SqlIdentifier {
    private SqlIdentifier() {}

    /** The name in double quotes, so that it keeps its case and may contain any character. */
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
