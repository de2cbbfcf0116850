package io.effectivelyonce.http.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import io.effectivelyonce.sink.testing.Waiting;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Sampled
class PostgresDeliveryTableIT extends AbstractDeliveryTableIT {
    private final SinkRecords mails = SinkRecords.newTopic();
    private final DatabaseExtension postgres = table.database();

    PostgresDeliveryTableIT() {
        super(new TestTable(new PostgresExtension()));
    }

    @Nested
    class CrashPoints extends AbstractCrashPointsIT {
        CrashPoints() {
            super(table);
        }
    }

    @Nested
    class TooOld extends AbstractTooOldIT {
        TooOld() {
            super(table);
        }
    }

    @Nested
    class UnknownOutcomes extends AbstractUnknownOutcomesIT {
        UnknownOutcomes() {
            super(table);
        }
    }

    @Test
    void refusesUnloggedTable() {
        try (Receiver receiver = Receiver.start()) {
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
                task.write(mails.mails(1));
            }
            postgres.run("ALTER TABLE deliveries SET UNLOGGED");
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
                assertThat(task.awaitFailureAt(mails.mails(1))).hasMessageContaining("SET LOGGED");
            }
            postgres.run("ALTER TABLE deliveries SET LOGGED");
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
                task.write(mails.mails(1));
            }
        }
        assertThat(table.statuses()).hasSize(2);
    }

    @Test
    void storesChosenResponseFields() {
        Map<String, String> options = table.options("fail");
        String body = "{\"to\": {\"id\": 1}, \"id\": \"pi'\\u00001\", \"parts\": [{\"n\": 1.50}]}";
        try (Receiver receiver = Receiver.start()
                .treating(mail -> Reply.ok().with("X-Message-Id", "m-1").saying(body))) {
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.write(mails.mails(1));
                postgres.run("ALTER TABLE deliveries DROP COLUMN response");
                task.write(mails.mails(1));
            }
            options.putAll(Map.of(
                    "delivery.response.fields",
                    "id,parts.0.n,header.X-Message-Id,none",
                    "delivery.table.create",
                    "false"));
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                assertThat(task.awaitFailureAt(mails.mails(1))).hasMessageContaining("add it with: ALTER TABLE");
            }
            options.remove("delivery.table.create");
            try (SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
                task.write(mails.mails(1));
            }
        }
        assertThat(postgres.rows("SELECT response FROM deliveries WHERE response IS NOT NULL"))
                .containsExactly(
                        "{\"id\": \"pi' 1\", \"none\": null, \"parts.0.n\": \"1.50\", \"header.X-Message-Id\": \"m-1\"}");
    }

    /** The first row of each partition has the same position, but only one of these rows has expired. */
    @ParameterizedTest
    @ValueSource(strings = {"deliveries", "deliveries_view"})
    void deletesOnlyExpiredRowsOfPartitionedTable(String name) {
        postgres.run("""
                CREATE TABLE deliveries (consumer text, event_id text, status text, attempt int DEFAULT 1,
                  claim uuid DEFAULT gen_random_uuid(), lease_until timestamptz DEFAULT now(), in_doubt_since timestamptz,
                  request bytea, updated_at timestamptz DEFAULT now(), PRIMARY KEY (consumer, event_id))
                  PARTITION BY LIST (consumer);
                CREATE TABLE of_mailer PARTITION OF deliveries FOR VALUES IN ('mailer');
                CREATE TABLE of_others PARTITION OF deliveries DEFAULT;
                CREATE VIEW deliveries_view AS SELECT * FROM deliveries;
                INSERT INTO deliveries (consumer, event_id, status, updated_at) VALUES
                  ('mailer', 'old', 'sent', now() - interval '3 days'), ('payer', 'old', 'sent', now() - interval '3 days')""");
        Map<String, String> options = table.options("fail");
        options.putAll(Map.of("delivery.table", name, "delivery.retention.ms", "86400000"));

        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), options)) {
            task.write(SinkRecords.timestamped(System.currentTimeMillis(), mails.mail("a", "new")));
            Waiting.await().until(() -> table.statuses().size() == 1);
        }

        assertThat(postgres.rows("SELECT consumer FROM deliveries WHERE event_id = 'old'"))
                .containsExactly("payer");
    }

    /** Otherwise a crash of the server could lose an attempt whose request was sent. */
    @Test
    void synchronousCommitIsTurnedOnForClaims() {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET synchronous_commit = off");
        try (Receiver receiver = Receiver.start();
                SinkTaskHarness task = TestConfigs.start(receiver.url(), table.options("fail"))) {
            task.write(mails.mail("a", "1"));
            postgres.run("""
                    CREATE TABLE modes (mode text);
                    CREATE FUNCTION note_mode() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                      INSERT INTO modes VALUES (current_setting('synchronous_commit')); RETURN NEW; END $$;
                    CREATE TRIGGER mode BEFORE INSERT OR UPDATE ON deliveries FOR EACH ROW EXECUTE FUNCTION note_mode()""");
            task.write(mails.mail("a", "2"));
        }
        assertThat(postgres.rows("SELECT mode FROM modes")).isNotEmpty().containsOnly("on");
    }
}
