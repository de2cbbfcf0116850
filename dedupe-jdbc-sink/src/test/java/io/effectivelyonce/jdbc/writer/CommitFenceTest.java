package io.effectivelyonce.jdbc.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.testing.PendingRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitFenceTest {
    private final CommitFence fence = new CommitFence(Scheduler.system());
    private final PendingRecords<JdbcEvent> records =
            new PendingRecords<>(new JdbcEvent(Optional.empty(), Optional.empty(), List.of(), Optional.empty()));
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
    void aRevocationWaitsOnlyForTheCommitsOfItsPartitions() throws InterruptedException {
        fence.tryEnter(List.of(record));
        assertThat(fence.awaitCommits(Set.of(record.assignment()), Duration.ZERO))
                .isFalse();
        assertThat(fence.awaitCommits(Set.of(), Duration.ZERO)).isTrue();
        fence.exit();
        assertThat(fence.awaitCommits(Set.of(record.assignment()), Duration.ZERO))
                .isTrue();
    }

    @Test
    void theResultOfACancelledCommitIsNotReliableAndThatOfTheNextOneIs() {
        fence.tryEnter(List.of(record));
        assertThat(fence.cancel(Set.of(record.assignment()))).isTrue();
        assertThat(fence.exit()).isFalse();
        fence.tryEnter(List.of(record));
        assertThat(fence.cancel(Set.of())).isFalse();
        assertThat(fence.exit()).isTrue();
    }

    @Test
    void nothingIsCommittedAfterClose() {
        fence.tryEnter(List.of(record));
        assertThat(fence.close()).as("a commit is in progress").isTrue();
        fence.exit();
        assertThat(fence.close()).isFalse();
        assertThat(fence.tryEnter(List.of(record))).isFalse();
    }
}
