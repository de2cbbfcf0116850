package io.effectivelyonce.compatibility.released;

import io.effectivelyonce.compatibility.Archive;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The plugins that were released. */
enum Plugin {
    OUTBOX("outbox-smt", "io.effectivelyonce.outbox.OutboxEventRouter"),
    SOURCE("outbox-source", "io.effectivelyonce.source.PollingOutboxSourceConnector"),
    JDBC("dedupe-jdbc-sink", "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector"),
    ELASTICSEARCH("es-versioned-sink", "io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector"),
    HTTP("idempotent-http-sink", "io.effectivelyonce.http.IdempotentHttpSinkConnector");

    private final String label;
    private final String type;

    Plugin(String label, String type) {
        this.label = label;
        this.type = type;
    }

    /** The name of the plugin's class. */
    String type() {
        return type;
    }

    /** The zip archive of the plugin. */
    Archive archive() {
        return Archive.zipOf(label);
    }

    /** The version in the name of the archive. */
    String version() {
        return archive().name().replace("effectivelyonce-" + label + "-", "").replace(".zip", "");
    }

    /** The text of a file in the archive, relative to the archive's only folder. */
    String packaged(String file) throws IOException {
        Archive archive = archive();
        return new String(archive.files().get(archive.name().replace(".zip", "/") + file), StandardCharsets.UTF_8);
    }

    /** The name in the archive's file name and in the names of the released files. */
    @Override
    public String toString() {
        return label;
    }
}
