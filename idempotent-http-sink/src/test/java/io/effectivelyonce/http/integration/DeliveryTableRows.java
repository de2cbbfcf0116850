package io.effectivelyonce.http.integration;

import io.effectivelyonce.localstack.PostgresExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The rows in the delivery table of a test. */
final class DeliveryTableRows {
    private final PostgresExtension postgres;

    DeliveryTableRows(PostgresExtension postgres) {
        this.postgres = postgres;
    }

    /** The status of each recorded event, in the order of the events. */
    List<String> statuses() {
        return postgres.rows(
                "SELECT status FROM " + TestConfigs.DELIVERY_TABLE + " WHERE consumer = 'mailer' ORDER BY event_id");
    }

    /** Makes all leases expire. */
    void endLeases() {
        postgres.run("UPDATE " + TestConfigs.DELIVERY_TABLE
                + " SET lease_until = now() - interval '1 second' WHERE status = 'sending'");
    }

    /** A statement of docs/runbook/unknown-requests.md, counted from 0, for this event. */
    static String runbook(int statement, String eventId) throws IOException {
        Path page = Path.of(System.getProperty("project.root"), "docs", "runbook", "unknown-requests.md");
        List<String> statements = Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(page))
                .results()
                .map(block -> block.group(1))
                .toList();
        return statements
                .get(statement)
                .replace("sink-emails", "mailer")
                .replaceAll("'[0-9a-f]{8}-[0-9a-f-]{27}'", "'" + eventId + "'");
    }
}
