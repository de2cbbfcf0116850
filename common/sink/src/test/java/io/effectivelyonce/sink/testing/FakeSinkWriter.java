package io.effectivelyonce.sink.testing;

import io.effectivelyonce.sink.AssignmentOffsets;
import io.effectivelyonce.sink.OffsetStore;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.Rewind;
import io.effectivelyonce.sink.SinkWriter;
import io.effectivelyonce.sink.WriteResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;

/** A writer whose results the test determines, in any order and from any thread. */
public final class FakeSinkWriter implements SinkWriter<String>, OffsetStore<String> {
    private final List<PendingRecord<String>> accepted = new ArrayList<>();
    private final List<WriteResult<String>> results = new ArrayList<>();
    private final Map<TopicPartition, Long> forgottenBefore = new HashMap<>();
    private final Map<PartitionAssignment, AssignmentOffsets> standings = new LinkedHashMap<>();
    private final Map<PartitionAssignment, Long> kept = new HashMap<>();
    private boolean keepsBySteps;
    private final Set<PartitionAssignment> abandoned = new HashSet<>();
    private final List<Duration> abandonWaits = new ArrayList<>();
    private final List<Duration> waits = new ArrayList<>();
    private List<PendingRecord<String>> heldUp = List.of();
    private ConnectException failure;
    private InterruptedException interruption;
    private boolean closed;

    @Override
    public synchronized void write(List<PendingRecord<String>> entries) {
        accepted.addAll(entries);
    }

    @Override
    public synchronized List<WriteResult<String>> takeResults() {
        List<WriteResult<String>> taken = List.copyOf(results);
        results.clear();
        return taken;
    }

    @Override
    public synchronized boolean awaitResults(Duration atMost) throws InterruptedException {
        waits.add(atMost);
        if (interruption != null) {
            throw interruption;
        }
        long until = System.nanoTime() + atMost.toNanos();
        while (results.isEmpty() && failure == null) {
            long left = until - System.nanoTime();
            if (left <= 0) {
                return false;
            }
            wait(left / 1_000_000, (int) (left % 1_000_000));
        }
        return true;
    }

    @Override
    public synchronized Optional<ConnectException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Sets the records that are held up. */
    public synchronized void holdUp(List<PendingRecord<String>> entries) {
        heldUp = List.copyOf(entries);
    }

    @Override
    public synchronized List<PendingRecord<String>> heldUp() {
        return heldUp;
    }

    @Override
    public Optional<OffsetStore<String>> offsetStore() {
        return Optional.of(this);
    }

    @Override
    public synchronized void offsetsChanged(
            Map<PartitionAssignment, AssignmentOffsets> changed, List<PendingRecord<String>> coming) {
        standings.putAll(changed);
        changed.keySet().forEach(assignment -> {
            Long offset = forgottenBefore.remove(assignment.partition());
            if (offset != null) {
                reportLoss(assignment, offset);
            }
        });
        if (!keepsBySteps) {
            changed.forEach((assignment, progress) -> kept.merge(assignment, progress.safe(), Math::max));
        }
    }

    @Override
    public synchronized OptionalLong storedOffset(PartitionAssignment assignment) {
        Long offset = assignment.isRewindRequested() ? null : kept.get(assignment);
        return offset == null ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    private void reportLoss(PartitionAssignment assignment, long stored) {
        assignment.requestRewind(Rewind.toStored(
                Rewind.Reason.LOST_COMMITS, stored, standings.get(assignment).safe()));
    }

    @Override
    public synchronized void revoke(Set<PartitionAssignment> ended, Duration atMost) {
        abandoned.addAll(ended);
        abandonWaits.add(atMost);
    }

    @Override
    public synchronized void close(Duration atMost) {
        closed = true;
    }

    public synchronized void settles(PendingRecord<String> entry, Outcome outcome) {
        results.add(new WriteResult.Done<>(entry, outcome));
        notifyAll();
    }

    public synchronized void findsFault(PendingRecord<String> entry, RecordException error) {
        results.add(new WriteResult.Rejected<>(entry, error));
        notifyAll();
    }

    public synchronized void failsWith(ConnectException why) {
        failure = why;
        notifyAll();
    }

    /** The server loses commits of the partition's latest assignment, or of the next one if that has ended. */
    public synchronized void forgetsFrom(TopicPartition partition, long offset) {
        PartitionAssignment last = assignment(partition);
        if (last.isActive()) {
            reportLoss(last, offset);
        } else {
            forgottenBefore.put(partition, offset);
        }
    }

    /** The server has lost commits before the next assignment of the partition, which detects that. */
    public synchronized void forgotBefore(TopicPartition partition, long offset) {
        forgottenBefore.put(partition, offset);
    }

    /** From now on the server stores only the offsets that the test sets with {@link #keeps}. */
    public synchronized void keepsBySteps() {
        keepsBySteps = true;
    }

    public synchronized void keeps(TopicPartition partition, long offset) {
        kept.put(assignment(partition), offset);
    }

    public synchronized AssignmentOffsets standing(TopicPartition partition) {
        return standings.get(assignment(partition));
    }

    private PartitionAssignment assignment(TopicPartition partition) {
        return standings.keySet().stream()
                .filter(assignment -> assignment.partition().equals(partition))
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    /** From now on waiting for results is interrupted. */
    public synchronized void interruptsWaiting() {
        interruption = new InterruptedException("by the test");
    }

    /** The latest record with this partition and offset. */
    public synchronized PendingRecord<String> entry(TopicPartition partition, long offset) {
        for (int i = accepted.size() - 1; i >= 0; i--) {
            PendingRecord<String> entry = accepted.get(i);
            if (entry.assignment().partition().equals(partition) && entry.offset() == offset) {
                return entry;
            }
        }
        throw new AssertionError("the writer got no record for " + partition + "@" + offset + ": " + accepted);
    }

    public synchronized List<PendingRecord<String>> accepted() {
        return List.copyOf(accepted);
    }

    public synchronized Set<PartitionAssignment> abandoned() {
        return Set.copyOf(abandoned);
    }

    public synchronized List<Duration> abandonWaits() {
        return List.copyOf(abandonWaits);
    }

    /** For how long the task was ready to wait for results, each time. */
    public synchronized List<Duration> waits() {
        return List.copyOf(waits);
    }

    public synchronized boolean closed() {
        return closed;
    }
}
