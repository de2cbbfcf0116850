package io.effectivelyonce.http.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.http.TestConnectors;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.ReadCommitted;
import io.effectivelyonce.sink.testing.ReservedPort;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.TableFiles;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Validation checks with a real database whether requests can be recorded there. */
abstract class AbstractTableValidationIT {
    private final TestTable table;

    AbstractTableValidationIT(TestTable table) {
        this.table = table;
    }

    private Map<String, String> problems(String key, String value) {
        return problems(Map.of(key, value));
    }

    private Map<String, String> problems(Map<String, String> changes) {
        try (Receiver receiver = Receiver.start()) {
            Map<String, String> config = new HashMap<>(table.options("fail"));
            config.put("topics", "mails");
            config.put("http.api.url", receiver.url());
            config.putAll(changes);
            Map<String, String> problems = new TreeMap<>();
            TestConnectors.withLongTimeout().validate(ReadCommitted.addedTo(config)).configValues().stream()
                    .filter(option -> !option.errorMessages().isEmpty())
                    .forEach(option -> problems.put(option.name(), String.join("; ", option.errorMessages())));
            assertThat(receiver.done()).isEmpty();
            return problems;
        }
    }

    @Test
    void aTableThatCanBeCreatedIsNoProblem() {
        assertThat(problems("delivery.table.create", "true")).isEmpty();
    }

    @Test
    void aMissingTableIsReportedWithItsDefinition() {
        assertThat(problems("delivery.table.create", "false"))
                .containsOnlyKeys("delivery.table")
                .hasEntrySatisfying(
                        "delivery.table", problem -> assertThat(problem).contains("create it with: CREATE TABLE"));
    }

    @Test
    void reportsIndependentMistakesAtOnce() throws IOException {
        createTable("deliveries");
        Map<String, String> options = newUser();
        table.database().run("GRANT SELECT ON deliveries TO " + table.database().name());
        options.putAll(Map.of(
                "delivery.retention.ms", "86400000",
                "behavior.on.unknown", "",
                "request.method", "GET",
                "request.body", "[\"${template.text}\"]",
                "template.text", "{{#format.date}}2026-03-04{{/format.date}}",
                "max.in.flight.request", "2"));

        Map<String, String> problems = problems(options);

        assertThat(problems)
                .containsOnlyKeys(
                        "delivery.table",
                        "behavior.on.unknown",
                        "request.method",
                        "template.timezone",
                        "max.in.flight.request");
        assertThat(problems.get("delivery.table")).contains("lacks INSERT, UPDATE, DELETE");
        runRemedy(problems);
        for (String option : List.of("behavior.on.unknown", "template.timezone")) {
            options.put(option, problems.get(option).split("\n" + option + "=", 2)[1]);
        }
        options.keySet().removeAll(List.of("request.method", "max.in.flight.request"));
        assertValidAndWrites(options);
    }

    @Test
    void printsGrantsWithMissingTable() throws IOException {
        Map<String, String> options = newUser();
        if (!(table.database() instanceof PostgresExtension)) {
            String name = table.database().name();
            assertThat(problems(options).get("delivery.table")).contains("may not use the database");
            table.database().run("GRANT CREATE ON " + name + ".* TO " + name);
        }

        runRemedy(problems(options));

        assertValidAndWrites(options);
    }

    @Test
    void printsGrantsForTableThatUserCannotSee() throws IOException {
        String name = table.database().name();
        boolean isPostgres = table.database() instanceof PostgresExtension;
        String tableName = isPostgres ? "hidden.deliveries" : "deliveries";
        Map<String, String> options = newUser();
        table.database().run(isPostgres ? "CREATE SCHEMA hidden" : "GRANT CREATE ON " + name + ".* TO " + name);
        createTable(tableName);
        options.put("delivery.table", tableName);

        runRemedy(problems(options));

        assertValidAndWrites(options);
    }

    /** Returns the options for a new user without privileges. */
    private Map<String, String> newUser() throws IOException {
        String user = table.database().name();
        table.database().run(TableFiles.of(table.database().url(), "deliveries").newUser(user));
        Map<String, String> options = table.options("fail");
        options.putAll(Map.of("delivery.connection.user", user, "delivery.connection.password", TableFiles.PASSWORD));
        return options;
    }

    private void runRemedy(Map<String, String> problems) {
        table.database().run(problems.get("delivery.table").replaceFirst(".*?(; run:?|create it with:)\\s", ""));
    }

    private void assertValidAndWrites(Map<String, String> options) {
        assertThat(problems(options)).isEmpty();
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            task.write(SinkRecords.newTopic().id(UUID.randomUUID()).value("mail"));

            assertThat(receiver.done()).hasSize(1);
        }
    }

    @Test
    void anUnreachableDatabaseIsAProblemOfItsOption() throws IOException {
        try (ReservedPort none = new ReservedPort()) {
            String url = table.url(none.number());
            assertThat(problems("delivery.connection.url", url))
                    .containsOnlyKeys("delivery.connection.url")
                    .asString()
                    .contains("connection.validate=false");
        }
        assertThat(problems("delivery.connection.user", "nobody")).containsOnlyKeys("delivery.connection.user");
    }

    @Test
    void keepsIdsOfForeignTable() {
        String id = "0197a3f0-7c1e-7d2a-9b44-3f5a6b7c8d90";
        boolean isPostgres = table.database() instanceof PostgresExtension;
        table.database()
                .run("CREATE TABLE sent_mails (event_id " + (isPostgres ? "uuid" : "binary(16)") + ", status text)");
        table.database()
                .run("INSERT INTO sent_mails VALUES ("
                        + (isPostgres ? "'" + id + "'" : "unhex('" + id.replace("-", "") + "')") + ", 'SENT'), ("
                        + (isPostgres ? "gen_random_uuid()" : "unhex(repeat('ab', 16))") + ", 'SENDING')");

        String problem = problems("delivery.table", "sent_mails").get("delivery.table");
        assertThat(problem).contains("has no column consumer, attempt", "delivery.table=sent_mails_deliveries");
        String sql = problem.split("Run: ", 2)[1];
        assertThat(sql).doesNotContain("\n").endsWith(";");
        // The copy is repeated at a second switch.
        for (String statement : (sql + " " + sql).split("; ", -1)) {
            table.database().run(statement);
        }

        assertThat(table.database().rows("SELECT status FROM sent_mails_deliveries"))
                .containsExactlyInAnyOrder("sent", "unknown");
        assertThat(problems("delivery.table", "sent_mails_deliveries")).isEmpty();
        assertOutcome("sent_mails_deliveries", UUID.fromString(id), Outcome.DUPLICATE);
        assertUnknownDespiteKey("sent_mails_deliveries");
    }

    /** The earlier consumer has sent the unknown request with another key or with none. */
    private void assertUnknownDespiteKey(String tableName) {
        String unknown = table.database()
                .rows("SELECT event_id FROM " + tableName + " WHERE status = 'unknown'")
                .get(0);
        Map<String, String> options = table.options("skip");
        options.putAll(Map.of(
                "delivery.table", tableName, "idempotency.key.header", "Idempotency-Key", "key.window.ms", "86400000"));

        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            task.write(SinkRecords.newTopic().header("id", unknown).value("mail"));

            assertThat(task.count("unknown-total", "skip")).isOne();
            assertThat(receiver.arrivals()).isEmpty();
        }
    }

    @Test
    void acceptsViewOnlyOnPostgres() {
        createTable("mails");
        table.database().run("CREATE VIEW mails_view AS SELECT * FROM mails");
        if (!(table.database() instanceof PostgresExtension)) {
            assertThat(problems("delivery.table", "mails_view")).containsOnlyKeys("delivery.table");
            return;
        }

        assertThat(problems("delivery.table", "mails_view")).isEmpty();
        assertOutcome("mails_view", new UUID(0, 2), Outcome.APPLIED);
        assertOutcome("mails_view", new UUID(0, 2), Outcome.DUPLICATE);
    }

    @Test
    void refusesTableWithoutKey() {
        createTable("mails");
        table.database().run("CREATE TABLE mails_copy AS SELECT * FROM mails");

        assertThat(problems("delivery.table", "mails_copy").get("delivery.table"))
                .containsPattern("primary key|unique key");
    }

    private void createTable(String name) {
        assertOutcome(name, new UUID(0, 1), Outcome.APPLIED);
    }

    private void assertOutcome(String tableName, UUID id, Outcome expected) {
        Map<String, String> options = table.options("fail");
        options.put("delivery.table", tableName);
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            task.write(SinkRecords.newTopic().id(id).value("mail"));
            assertThat(task.count(expected)).isOne();
        }
    }
}
