package io.effectivelyonce.jdbc.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.TaskThread;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.dialect.SessionSource;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import io.effectivelyonce.sink.testing.PendingRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitFenceTest {
    private final List<String> asked = new ArrayList<>();
    private final SessionSource sessions = new SessionSource() {
        @Override
        public WriteSession open(boolean connectedBefore) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void cancelStatement() {
            asked.add("cancel");
        }

        @Override
        public void stop(boolean finishStatement) {
            asked.add(finishStatement ? "stop after the statement" : "stop");
        }
    };
    private final CommitFence fence = new CommitFence(Scheduler.system(), sessions);
    private final PendingRecords<JdbcEvent> records =
            new PendingRecords<>(new JdbcEvent(Optional.empty(), Optional.empty(), new Change.Executions(List.of())));
    private PendingRecord<JdbcEvent> record;

    @BeforeEach
    void deliverOneRecord() {
        records.assign(SinkRecords.PARTITION);
        record = records.deliver(SinkRecords.topic("orders").value(Map.of()));
    }

    @Test
    void aTransactionWithARecordOfARevokedPartitionIsNotCommitted() {
        assertThat(fence.tryEnter(List.of(record))).isTrue();
        fence.exit();
        records.revoke(SinkRecords.PARTITION);
        assertThat(fence.tryEnter(List.of(record))).isFalse();
    }

    @Test
    void oneRevokedPartitionAmongSeveralPreventsTheCommit() {
        TopicPartition other = new TopicPartition("orders", 1);
        records.assign(other);
        PendingRecord<JdbcEvent> ofOther = records.deliver(SinkRecords.at(other, record.record()));

        records.revoke(other);

        assertThat(fence.tryEnter(List.of(record, ofOther))).isFalse();
        assertThat(fence.tryEnter(List.of(ofOther, record))).isFalse();
        assertThat(fence.tryEnter(List.of(record))).isTrue();
    }

    /** Returns how many seconds the revocation waits, of at most ten, for a COMMIT that takes this many. */
    private long waited(int commit, Set<PartitionAssignment> revoked, boolean cancelsLate) {
        SimulatedScheduler scheduler = new SimulatedScheduler(Long.getLong("seed", 22));
        CommitFence simulated = new CommitFence(scheduler, sessions);
        scheduler.run(() -> {
            simulated.tryEnter(List.of(record));
            TaskThread.Work writer = () -> {
                scheduler.sleep(Duration.ofSeconds(commit).toNanos());
                simulated.exit();
            };
            scheduler.start("writer", writer, error -> {});
            simulated.finishCommits(revoked, Duration.ofSeconds(10), cancelsLate);
        });
        return Duration.ofNanos(scheduler.nanoTime()).toSeconds();
    }

    @Test
    void aRevocationWaitsOnlyForTheCommitsOfItsPartitions() {
        assertThat(waited(3, Set.of(), true)).isZero();
        assertThat(waited(3, Set.of(record.assignment()), true)).isEqualTo(3);
        assertThat(waited(60, Set.of(record.assignment()), false)).isEqualTo(10);
        assertThat(asked).isEmpty();
    }

    @Test
    void aLateCommitIsCancelledAfterHalfOfTheTime() {
        assertThat(waited(7, Set.of(record.assignment()), true)).isEqualTo(7);
        assertThat(asked).containsExactly("cancel");
        assertThat(waited(60, Set.of(record.assignment()), true)).isEqualTo(10);
    }

    @Test
    void distrustsOnlyCancelledCommit() {
        fence.tryEnter(List.of(record));
        fence.finishCommits(Set.of(record.assignment()), Duration.ZERO, true);
        assertThat(fence.exit()).isFalse();
        fence.tryEnter(List.of(record));
        fence.finishCommits(Set.of(), Duration.ZERO, true);
        assertThat(fence.exit()).isTrue();
    }

    @Test
    void closingLetsACommitFinishAndAllowsNoOther() {
        fence.tryEnter(List.of(record));
        fence.close();
        fence.exit();
        fence.close();
        assertThat(asked).containsExactly("stop after the statement", "stop");
        assertThat(fence.tryEnter(List.of(record))).isFalse();
    }
}
