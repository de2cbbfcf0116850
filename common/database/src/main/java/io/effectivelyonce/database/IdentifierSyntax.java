package io.effectivelyonce.database;

import java.util.Locale;

/** How a database reads the names of tables and columns. */
public enum IdentifierSyntax {
    POSTGRES("\"", true, 63),
    MYSQL("`", false, 64);

    private final String quote;
    private final boolean foldsCase;
    final int longestBytes;

    IdentifierSyntax(String quote, boolean foldsCase, int longestBytes) {
        this.quote = quote;
        this.foldsCase = foldsCase;
        this.longestBytes = longestBytes;
    }

    /** The name in quotes, so that it keeps its case and may contain any character. */
    public String quoted(String name) {
        return quote + name.replace(quote, quote + quote) + quote;
    }

    /** Whether the name before a table is that of a database, and not of a schema inside the connection's database. */
    public boolean qualifiesByDatabase() {
        return this == MYSQL;
    }

    /** The name that the server means by one without quotes. */
    String unquoted(String name) {
        return foldsCase ? name.toLowerCase(Locale.ROOT) : name;
    }
}
