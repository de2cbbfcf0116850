package io.effectivelyonce.localstack;

import io.effectivelyonce.localstack.mysql.MySqlServer;
import io.effectivelyonce.localstack.mysql.MySqlSettings;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A MySQL or MariaDB server for the tests of one class, with a new database for each test. */
public final class MySqlExtension extends DatabaseExtension {
    private static final Pattern WAITING_FOR_ROW = Pattern.compile("LOCK WAIT .*\\n\\w+ thread id (\\d+)");

    private final MySqlVersion version;
    private final Consumer<MySqlSettings> changes;

    /** Each database is empty at first. */
    public MySqlExtension(MySqlVersion version) {
        this(version, "");
    }

    /** Each database contains at first what these statements create. */
    public MySqlExtension(MySqlVersion version, String tables) {
        this(version, tables, settings -> {});
    }

    /** A server with changed settings. */
    public MySqlExtension(MySqlVersion version, Consumer<MySqlSettings> changes) {
        this(version, "", changes);
    }

    /** A server with changed settings, on which each database contains at first what these statements create. */
    public MySqlExtension(MySqlVersion version, String tables, Consumer<MySqlSettings> changes) {
        super(tables);
        this.version = version;
        this.changes = changes;
    }

    @Override
    public MySqlExtension start() {
        super.start();
        return this;
    }

    @Override
    LocalStackBuilder addServer(LocalStackBuilder builder) {
        Prerequisites.require(version.isAvailable(), version.missing());
        return builder.mysql(version, settings -> {
            // Syncs cost time, and protect only against a crash of the machine, which no test causes.
            settings.set("sync_binlog", 0).set("innodb_flush_method", "nosync").set("innodb_doublewrite", "OFF");
            if (version.isMariaDb()) {
                settings.set("debug_no_sync", "ON");
            } else {
                // These threads spin while they wait for commits.
                settings.set("innodb_log_writer_threads", "OFF");
            }
            changes.accept(settings);
        });
    }

    @Override
    public MySqlServer server() {
        return stack().mysql();
    }

    @Override
    public List<String> blockedBackends() {
        // information_schema.innodb_trx is a cache, which is never refreshed while it is polled
        String status = rows("SHOW ENGINE INNODB STATUS").get(0);
        String waitingForRows = WAITING_FOR_ROW
                .matcher(status.substring(status.indexOf("\nTRANSACTIONS\n")))
                .results()
                .map(match -> " OR id = " + match.group(1))
                .collect(Collectors.joining());
        return rows("SELECT id FROM information_schema.processlist WHERE db = database()"
                + " AND (state = 'User lock' OR state LIKE 'Waiting for % lock'" + waitingForRows + ")");
    }
}
