package io.effectivelyonce.jdbc.integration.performance;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Counts what makes the sink fast with its default options. {@code bin/bench} measures the time, which depends on the
 * machine.
 */
class SpeedIT {
    private static final int EVENTS = 20_000;

    @RegisterExtension
    static final PostgresExtension postgres =
            new PostgresExtension("CREATE TABLE held (id int PRIMARY KEY, body text NOT NULL)");

    @Test
    void manyEventsShareEachTransactionAndEachRoundTrip() {
        AtomicInteger roundTrips = new AtomicInteger();
        AtomicBoolean responded = new AtomicBoolean(true);
        TcpProxy.Filter counting = new TcpProxy.Filter() {
            @Override
            public boolean passesRequest(byte[] bytes, int length) {
                roundTrips.addAndGet(responded.getAndSet(false) ? 1 : 0);
                return true;
            }

            @Override
            public boolean passesAnswer(byte[] bytes, int length) {
                responded.set(true);
                return true;
            }
        };
        List<SinkRecord> events = IntStream.range(0, EVENTS)
                .mapToObj(i -> SinkRecords.event(i, SinkRecords.id(i), "Held", Map.of("id", i, "body", "body of " + i)))
                .toList();

        try (TcpProxy proxy = new TcpProxy(postgres.server().port(), socket -> counting);
                SinkTaskHarness task = JdbcSinkProperties.oneStatement(postgres)
                        .set("connection.url", postgres.server().jdbcUrl(proxy.port(), postgres.name()))
                        .set("statements.one.sql", "INSERT INTO held (id, body) VALUES (:id, :body)")
                        .start()) {
            task.write(events);
        }

        assertThat(postgres.count("held")).isEqualTo(EVENTS);
        assertThat(postgres.count("(SELECT DISTINCT xmin::text FROM held) AS transactions"))
                .isLessThan(EVENTS / 50);
        assertThat(roundTrips).hasValueLessThan(EVENTS / 10);
    }
}
