package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.localstack.PostgresExtension;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The delivery table of a test.
 *
 * @param urlFormat with placeholders for the port and the name of the database
 */
public record TestTable(DatabaseExtension database, String urlFormat) {
    public TestTable(PostgresExtension postgres) {
        this(postgres, "jdbc:postgresql://127.0.0.1:%s/%s");
    }

    String url(int port) {
        return urlFormat.formatted(port, database.name());
    }

    /** The options for a receiver without keys, whose requests are recorded here. */
    public Map<String, String> options(String onUnknown) {
        return options(database.server().port(), onUnknown);
    }

    /** The same through a proxy at this port. */
    Map<String, String> options(int port, String onUnknown) {
        return new HashMap<>(Map.of(
                "idempotency.key.header",
                "",
                "delivery.table",
                "deliveries",
                "delivery.consumer",
                "mailer",
                "delivery.connection.url",
                url(port),
                "delivery.connection.user",
                database.server().user(),
                "delivery.connection.password",
                database.server().password(),
                "behavior.on.unknown",
                onUnknown));
    }

    boolean exists() {
        return database.count("information_schema.tables WHERE table_name = 'deliveries' AND '" + database.name()
                        + "' IN (table_catalog, table_schema)")
                > 0;
    }

    /** The status of each recorded event, in the order of the events. */
    List<String> statuses() {
        return database.rows("SELECT status FROM deliveries WHERE consumer = 'mailer' ORDER BY event_id");
    }

    /** Makes all leases expire. */
    void endLeases() {
        database.run("UPDATE deliveries SET lease_until = now() - interval '1' second WHERE status = 'sending'");
    }

    /** Records what an operator has found out about a request in doubt: {@code sent} or {@code not_done}. */
    void decide(String eventId, String status) {
        String cleared = status.equals("sent") ? "request" : "in_doubt_since";
        database.run("""
                UPDATE deliveries SET status = '%s', %s = NULL, updated_at = now()
                WHERE consumer = 'mailer' AND event_id = '%s'
                  AND (status = 'unknown' OR (status = 'sending' AND lease_until < now()))
                """.formatted(status, cleared, eventId));
    }

    /** The bodies that the table has kept of requests whose result is unknown. */
    List<String> unknownBodies() {
        String body = database instanceof PostgresExtension
                ? "convert_from(request, 'UTF8')"
                : "convert(request using utf8mb4)";
        return database.rows("SELECT " + body + " FROM deliveries WHERE consumer = 'mailer' AND status = 'unknown'");
    }
}
