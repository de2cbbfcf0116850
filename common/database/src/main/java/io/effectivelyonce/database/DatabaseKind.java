package io.effectivelyonce.database;

/**
 * The supported databases. Code that differs between them switches over this enum, so that the compiler finds each such
 * place.
 */
public enum DatabaseKind {
    POSTGRES,
    /** This constant also stands for MariaDB. */
    MYSQL;

    public Database database() {
        return Databases.ALL.stream()
                .filter(database -> database.kind() == this)
                .findFirst()
                .orElseThrow();
    }
}
