package io.effectivelyonce.postgres;

import io.effectivelyonce.database.IdentifierSyntax;

/** Names of tables, columns and roles in SQL. */
public final class SqlIdentifier {
    private SqlIdentifier() {}

    /** The name in double quotes, so that it keeps its case and may contain any character. */
    public static String quoted(String name) {
        return IdentifierSyntax.POSTGRES.quoted(name);
    }
}
