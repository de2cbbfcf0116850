package io.effectivelyonce.jdbc.guarantees.support;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Tests of table mode, which write to the table {@code orders}. */
public abstract class TableModePart extends SuitePart {
    protected static final String ORDERS =
            "CREATE TABLE orders (id int PRIMARY KEY, v text, version bigint, deleted boolean DEFAULT false)";

    protected TableModePart(ServerUnderTest server) {
        super(server);
    }

    /** Each test creates its own tables. */
    @Override
    void createPayments() {}

    protected JdbcSinkProperties upserts() {
        return server.rows()
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("delete.enabled", "true");
    }

    protected List<String> orders() {
        return db.rows("SELECT id, coalesce(v, '-') FROM orders ORDER BY id");
    }

    protected JdbcSinkProperties guarded(String deleteMode) {
        return upserts()
                .set("delete.mode", deleteMode)
                .set("version.from", "header.version")
                .set("version.column", "version");
    }

    /** The rows that are not deleted. */
    protected List<String> living() {
        return db.rows("SELECT id, v, version FROM orders WHERE NOT deleted ORDER BY id");
    }

    /** Checks the server's log; only PostgreSQL writes statements and their errors there. */
    protected void ifPostgres(Consumer<Path> log) {
        if (db instanceof PostgresExtension postgres) {
            log.accept(postgres.server().log());
        }
    }
}
