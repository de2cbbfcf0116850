package io.effectivelyonce.localstack;

import java.util.List;
import java.util.stream.Stream;

/**
 * The folders of the modules that the archives contain. Tests of all plugins take them from here, so that a new plugin
 * is added once.
 */
public final class ShippedModules {
    private ShippedModules() {}

    /** The modules that have an archive. Each folder has the name of its plugin. */
    public static List<String> plugins() {
        return List.of(
                "outbox-smt",
                "outbox-source",
                "dedupe-jdbc-sink",
                "es-versioned-sink",
                "idempotent-http-sink",
                "smtp-sink");
    }

    /** The modules that plugins share. */
    public static List<String> shared() {
        return List.of("common/core", "common/sink", "common/http", "common/database", "common/delivery");
    }

    public static List<String> all() {
        return Stream.concat(shared().stream(), plugins().stream()).toList();
    }
}
