package io.effectivelyonce.database;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Finds the implementations of {@link Database}. They are loaded as services, because their packages depend on this
 * package.
 */
final class Databases {
    static final List<Database> ALL = ServiceLoader.load(Database.class, Database.class.getClassLoader()).stream()
            .map(ServiceLoader.Provider::get)
            .toList();

    static final Database FIRST = ALL.get(0);

    private Databases() {}

    static Optional<Database> named(String url) {
        return ALL.stream()
                .filter(database -> database.urlPrefixes().stream().anyMatch(AwsJdbcWrapper.unwrapped(url)::startsWith))
                .findFirst();
    }
}
