package io.effectivelyonce.localstack.postgres;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Settings of a PostgreSQL server ({@code postgresql.conf}), and its version. */
public final class PostgresSettings {
    private final Map<String, String> settings = new LinkedHashMap<>();
    private Optional<String> version = Optional.empty();

    public PostgresSettings() {}

    /**
     * Sets one of the server's own settings and overrides the stack's default. The stack always sets addresses and
     * folders.
     */
    public PostgresSettings set(String name, Object value) {
        settings.put(name, value.toString());
        return this;
    }

    /**
     * Requires exactly this version, such as {@code 16.14}. {@link PostgresServer#isAvailable} tells whether it is
     * available on this machine.
     */
    public PostgresSettings version(String required) {
        version = Optional.of(required);
        return this;
    }

    Optional<String> version() {
        return version;
    }

    Map<String, String> settings() {
        return Collections.unmodifiableMap(settings);
    }
}
