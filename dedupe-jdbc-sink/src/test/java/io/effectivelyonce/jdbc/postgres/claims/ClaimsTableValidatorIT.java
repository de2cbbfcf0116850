package io.effectivelyonce.jdbc.postgres.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import org.apache.kafka.connect.errors.ConnectException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Sampled
class ClaimsTableValidatorIT {
    private static final String FOLDING =
            "CREATE COLLATION folding (provider = icu, locale = 'und-u-ks-level2', deterministic = false);";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    private static void assertRefused(JdbcSinkProperties setup, String reason) {
        try (SinkTaskHarness task = setup.start()) {
            assertThatThrownBy(() -> task.write(payment(0, id(1), 5)))
                    .isInstanceOf(ConnectException.class)
                    .hasMessageContaining("dedupe table processed_events")
                    .hasMessageContaining(reason);
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.count("payments")).isZero();
    }

    private static void assertKept() {
        try (SinkTaskHarness task = JdbcSinkProperties.payments(postgres).start()) {
            task.write(payment(0, id(1), 5), payment(1, id(1), 5));
            assertThat(task.count(Outcome.APPLIED)).isEqualTo(1);
            assertThat(task.count(Outcome.DUPLICATE)).isEqualTo(1);
        }
    }

    @Test
    void anUnloggedTableIsRefused() {
        postgres.run("CREATE UNLOGGED TABLE processed_events (consumer text, event_id uuid,"
                + " PRIMARY KEY (event_id, consumer))");
        assertRefused(JdbcSinkProperties.payments(postgres), "SET LOGGED");
    }

    @Test
    void anUnloggedPartitionIsRefused() {
        postgres.run("CREATE TABLE processed_events (consumer text, event_id uuid, PRIMARY KEY (event_id, consumer))"
                + " PARTITION BY HASH (event_id);"
                + " CREATE UNLOGGED TABLE part PARTITION OF processed_events FOR VALUES WITH (MODULUS 1, REMAINDER 0)");
        assertRefused(JdbcSinkProperties.payments(postgres), "(part)");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "event_id text COLLATE folding, consumer text|event_id, consumer|event_id",
                "event_id text, consumer text|event_id COLLATE folding, consumer|event_id",
                "event_id text, consumer text COLLATE folding|event_id, consumer|consumer",
            })
    void aNondeterministicCollationIsRefused(String columns, String key, String column) {
        postgres.run(FOLDING + "CREATE TABLE processed_events (" + columns + ");"
                + " CREATE UNIQUE INDEX ON processed_events (" + key + ")");
        assertRefused(
                JdbcSinkProperties.payments(postgres)
                        .set("event.id.type", "text")
                        .set("statements.payment.sql", "INSERT INTO payments VALUES (:event.id::uuid, :amount)"),
                column);
    }

    @Test
    void refusesNarrowConsumerColumn() {
        postgres.run("CREATE TABLE processed_events (consumer varchar(3), event_id uuid,"
                + " PRIMARY KEY (event_id, consumer))");
        assertRefused(JdbcSinkProperties.payments(postgres), "has 8 characters, but the column consumer holds only 3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CREATE TRIGGER meddler BEFORE INSERT ON processed_events FOR EACH ROW EXECUTE FUNCTION meddle()",
                "CREATE RULE meddler AS ON INSERT TO processed_events DO ALSO NOTIFY claimed",
                "ALTER TABLE processed_events ADD CONSTRAINT meddler CHECK (consumer <> 'payments')",
                "ALTER TABLE processed_events ADD CONSTRAINT meddler FOREIGN KEY (event_id) REFERENCES payments",
            })
    void objectsThatMayChangeOrRefuseClaimsAreReportedByName(String meddling) {
        postgres.run("CREATE FUNCTION meddle() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN NULL; END $$;"
                + " CREATE TABLE processed_events (consumer text, event_id uuid, PRIMARY KEY (event_id, consumer));"
                + meddling);
        assertRefused(JdbcSinkProperties.payments(postgres), "(meddler)");
    }

    @Test
    void aDeleteTriggerAndAForeignKeyFromAnotherTableAreAccepted() {
        postgres.run("CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RETURN OLD; END $$;"
                + " CREATE TABLE processed_events (consumer text, event_id uuid, PRIMARY KEY (event_id, consumer));"
                + " CREATE TRIGGER keep BEFORE DELETE ON processed_events FOR EACH ROW EXECUTE FUNCTION keep();"
                + " CREATE TABLE notes (event_id uuid, consumer text,"
                + " FOREIGN KEY (event_id, consumer) REFERENCES processed_events)");
        assertKept();
    }

    @Test
    void aKeyWithIncludedColumnsIsAccepted() {
        postgres.run("CREATE TABLE processed_events (consumer text, event_id uuid,"
                + " processed_at timestamptz DEFAULT now(), PRIMARY KEY (event_id, consumer) INCLUDE (processed_at))");
        assertKept();
    }
}
