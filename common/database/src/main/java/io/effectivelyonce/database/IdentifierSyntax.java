package io.effectivelyonce.database;

import java.util.Locale;

/** The rules by which a database quotes, lower-cases and truncates the names of tables and columns. */
public enum IdentifierSyntax {
    POSTGRES("\"", true, 63),
    MYSQL("`", false, 64);

    private final String quote;
    private final boolean foldsCase;
    final int maxBytes;

    IdentifierSyntax(String quote, boolean foldsCase, int maxBytes) {
        this.quote = quote;
        this.foldsCase = foldsCase;
        this.maxBytes = maxBytes;
    }

    /** Returns the name in quotes, so that it keeps its case and may contain any character. */
    public String quoted(String name) {
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** Returns whether the first part of a qualified table name is a database, as in MySQL, and not a schema. */
    public boolean qualifiesByDatabase() {
        return this == MYSQL;
    }

    /** Returns the name as the server understands it when it is written without quotes. */
    String unquoted(String name) {
        return foldsCase ? name.toLowerCase(Locale.ROOT) : name;
    }
}
