package io.effectivelyonce.database;

/** The kinds of database. Code that differs between them switches over this, so that the compiler finds each such place. */
public enum DatabaseKind {
    POSTGRES,
    /** MariaDB too. */
    MYSQL;

    public Database database() {
        return Databases.ALL.stream()
                .filter(database -> database.kind() == this)
                .findFirst()
                .orElseThrow();
    }
}
