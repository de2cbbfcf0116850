package io.effectivelyonce.jdbc.guarantees.claims;

import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static io.effectivelyonce.sink.testing.SinkRecords.payment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.task.DetachedTask;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The CLI's task reads the connector's offsets table, and neither creates nor changes it. */
public abstract class AbstractCliTaskIT extends SuitePart {

    protected AbstractCliTaskIT(ServerUnderTest server) {
        super(server);
    }

    @Test
    void knowsWhereTheClaimsBegin() {
        beginAtSecondRecord();

        assertThat(write(TaskPurpose.SKIP, 0)).isEqualTo(Outcome.FILTERED);
        assertThat(write(TaskPurpose.REPAIR, 7)).isEqualTo(Outcome.APPLIED);
        assertThat(write(TaskPurpose.TEST, 0)).isEqualTo(Outcome.APPLIED);
        try (SinkInspector<?> inspector = inspector()) {
            assertThat(inspector.storedOffsets(List.of(SinkRecords.PARTITION)))
                    .isEqualTo(Map.of(SinkRecords.PARTITION, 2L));
        }
    }

    @Test
    void replacesNoLostClaimsTable() {
        beginAtSecondRecord();
        db.run("DROP TABLE processed_events");

        assertThatThrownBy(() -> write(TaskPurpose.REPAIR, 7)).hasMessageContaining("processed_events");
        assertThat(db.count("payments")).isEqualTo(1);
        assertThat(write(TaskPurpose.TEST, 7)).isEqualTo(Outcome.APPLIED);
    }

    @Test
    void needsNoOffsetsTable() {
        assertThat(write(TaskPurpose.REPAIR, 0)).isEqualTo(Outcome.APPLIED);

        assertThatThrownBy(() -> db.count("processed_offsets")).hasMessageContaining("processed_offsets");
    }

    private JdbcSinkProperties sink() {
        return server.payments().set("behavior.on.too.old", "skip");
    }

    private SinkInspector<?> inspector() {
        return new JdbcInspector.Provider().inspect(sink().config());
    }

    private void beginAtSecondRecord() {
        FakeCluster cluster = new FakeCluster().append(List.of(payment(0, id(0), 1), payment(1, id(1), 1)));
        try (SinkTaskHarness task = sink().start(cluster, 1)) {
            task.awaitOutcomes();
        }
    }

    private Outcome write(TaskPurpose purpose, int offset) {
        try (SinkInspector<?> inspector = inspector();
                DetachedTask task = inspector.startTask(purpose)) {
            return task.write(payment(offset, id(offset), 1), Duration.ofMinutes(1))
                    .outcome();
        }
    }
}
