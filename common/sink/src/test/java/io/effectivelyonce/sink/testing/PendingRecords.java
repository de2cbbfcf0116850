package io.effectivelyonce.sink.testing;

import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.Limits;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.SinkWriter;
import io.effectivelyonce.sink.StartedSinkTask;
import io.effectivelyonce.sink.WriteResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/** Creates records as a writer gets them from its task, for tests of parts of a writer. */
public final class PendingRecords<E> {
    private final List<PendingRecord<E>> delivered = new ArrayList<>();
    private final List<WriteResult<E>> results = new ArrayList<>();
    private final FakeSinkTaskContext context = new FakeSinkTaskContext(Map.of());
    private final StartedSinkTask<E> task;

    /** Each record is converted to this event. */
    public PendingRecords(E event) {
        task = new StartedSinkTask<>(
                context,
                record -> new RecordConverter.Converted<>(event, 1),
                new CollectingWriter(),
                ErrorTolerance.of(Map.of(), context),
                new Limits(Integer.MAX_VALUE, Long.MAX_VALUE, Duration.ZERO, Duration.ZERO),
                new OutcomeMetrics());
    }

    public void assign(TopicPartition partition) {
        context.assign(List.of(partition));
        task.open(List.of(partition));
    }

    public void revoke(TopicPartition partition) {
        task.close(List.of(partition));
    }

    public PendingRecord<E> deliver(SinkRecord record) {
        task.put(List.of(record));
        return delivered.get(delivered.size() - 1);
    }

    /** Makes the task rewind the record's partition, which begins a new assignment. */
    public void readAgain(PendingRecord<E> record) {
        results.add(new WriteResult.ReadAgain<>(record));
        task.put(List.of());
    }

    private final class CollectingWriter implements SinkWriter<E> {
        @Override
        public void write(List<PendingRecord<E>> records) {
            delivered.addAll(records);
        }

        @Override
        public List<WriteResult<E>> takeResults() {
            List<WriteResult<E>> taken = List.copyOf(results);
            results.clear();
            return taken;
        }

        @Override
        public boolean awaitResults(Duration atMost) {
            return false;
        }

        @Override
        public Optional<ConnectException> failure() {
            return Optional.empty();
        }

        @Override
        public void revoke(Set<PartitionAssignment> ended, Duration atMost) {
            // nothing is sent
        }

        @Override
        public void close(Duration atMost) {
            // no threads
        }
    }
}
