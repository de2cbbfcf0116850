package io.effectivelyonce.jdbc.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.postgres.PostgresDialect;
import io.effectivelyonce.jdbc.statement.RowPreEncoder;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.WriteResult;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A row is encoded when its record is converted, if that can't change the stored values. */
class RowPreEncodingIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    /** For each statement, whether its row is already encoded after the record was converted. */
    private static List<Boolean> written(JdbcSinkConfig config, RowPreEncoder preEncoder, Object amount) {
        SinkRecord record = SinkRecords.event(0, SinkRecords.id(0), "Paid", Map.of("amount", amount, "account", 1));
        RecordConverter.Conversion<JdbcEvent> read = new JdbcRecordConverter(config, preEncoder).convert(record);
        return ((RecordConverter.Converted<JdbcEvent>) read)
                .event().runs().stream()
                        .map(run -> run.preEncoded().isPresent())
                        .toList();
    }

    /** Reports this many applied events and this many duplicates. */
    private static void finish(RowPreEncoder preEncoder, int applied, int known) {
        List<WriteResult<JdbcEvent>> results = IntStream.range(0, applied + known)
                .<WriteResult<JdbcEvent>>mapToObj(
                        i -> new WriteResult.Done<>(null, i < applied ? Outcome.APPLIED : Outcome.DUPLICATE))
                .toList();
        preEncoder.onResults(JdbcSinkWriter.applied(results), results.size());
    }

    @Test
    void rowsAreEncodedInAdvanceOnceAConnectionHasReportedHowAndWhileMostEventsAreNew() throws DatabaseException {
        postgres.run(JdbcSinkProperties.TABLES);
        JdbcSinkConfig config = JdbcSinkConfig.of(JdbcSinkProperties.payments(postgres)
                .set("statements.payment.sql", "INSERT INTO payments (event_id, amount) VALUES (:event.id, :amount)")
                .config());
        RowPreEncoder preEncoder = new RowPreEncoder();
        assertThat(written(config, preEncoder, 5)).containsExactly(false, false);

        SessionProvider sessions = new SessionProvider(
                new PostgresDialect(config),
                new RefreshableConnectionConfig(config.connection()),
                new AtomicBoolean(),
                opened -> preEncoder.useEncodings(opened.statements().encodings()));
        try (WriteSession session = sessions.session()) {
            assertThat(session.closed()).isFalse();
            assertThat(written(config, preEncoder, 5)).containsExactly(true, false);
            for (Object odd : List.of("no number", "\0")) {
                assertThat(written(config, preEncoder, odd)).containsExactly(false, false);
                assertThat(written(config, preEncoder, 5)).containsExactly(false, false);
                finish(preEncoder, 1, 0);
                assertThat(written(config, preEncoder, 5)).containsExactly(true, false);
            }

            finish(preEncoder, 1, 2);
            assertThat(written(config, preEncoder, 5)).containsExactly(false, false);
            finish(preEncoder, 0, 0);
            assertThat(written(config, preEncoder, 5)).containsExactly(false, false);
            finish(preEncoder, 2, 1);
            assertThat(written(config, preEncoder, 5)).containsExactly(true, false);
        }
    }

    @Test
    void aRowThatWasEncodedForAnOldTypeIsEncodedAgain() throws SQLException {
        postgres.run("CREATE TABLE t (id int, amount bigint)");
        try (SinkTaskHarness task = JdbcSinkProperties.oneStatement(postgres)
                        .set("statements.one.sql", "INSERT INTO t (id, amount) VALUES (:id, :amount)")
                        .start();
                Connection owner = postgres.connection();
                Statement alter = owner.createStatement()) {
            task.write(events(0));
            owner.setAutoCommit(false);
            alter.execute("ALTER TABLE t ALTER amount TYPE double precision");
            task.put(events(100));
            postgres.rows("SELECT pg_terminate_backend(" + postgres.awaitBlockedBackend() + ")");
            owner.commit();
            task.awaitOutcomes();
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT count(*), min(amount), max(amount) FROM t"))
                .containsExactly("200 5 5");
    }

    private static List<SinkRecord> events(int from) {
        return IntStream.range(from, from + 100)
                .mapToObj(i -> SinkRecords.event(i, SinkRecords.id(i), "Held", Map.of("id", i, "amount", 5)))
                .toList();
    }
}
