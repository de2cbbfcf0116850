package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.nio.file.Path;
import java.util.List;

/** A PostgreSQL server for the tests of one class, with a new database for each test. */
public final class PostgresExtension extends DatabaseExtension {
    /** Each database is empty at first. */
    public PostgresExtension() {
        this("");
    }

    /** Each database contains at first what these statements create. */
    public PostgresExtension(String tables) {
        super(tables);
    }

    @Override
    public PostgresExtension start() {
        super.start();
        return this;
    }

    @Override
    LocalStackBuilder addServer(LocalStackBuilder builder) {
        return builder.postgres(settings -> settings.set("log_statement", "all")
                .set("deadlock_timeout", "200ms")
                // without fsync only a crash of the machine loses written data, and not the end of a process
                .set("fsync", "off"));
    }

    @Override
    public PostgresServer server() {
        return stack().postgres();
    }

    /** The server's data folder. */
    public Path data() {
        return Path.of(rows("SHOW data_directory").get(0));
    }

    @Override
    public List<String> blockedBackends() {
        return rows("SELECT pid FROM pg_stat_activity"
                + " WHERE datname = current_database() AND wait_event_type = 'Lock'");
    }
}
