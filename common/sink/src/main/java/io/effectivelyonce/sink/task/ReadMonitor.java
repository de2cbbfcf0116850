package io.effectivelyonce.sink.task;

import io.effectivelyonce.core.RedactedException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards Connect's calls to the parts of a task that only observe: the detection of lost records, and the metadata of
 * committed offsets.
 *
 * <p>Monitoring must never affect the delivery of records, so no exception leaves this class. After an exception, the
 * observers may have missed a call and could report a loss that never happened. They therefore stay off for as long as
 * the task runs. Only the task thread uses this class.
 */
final class ReadMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ReadMonitor.class);

    private final LostRecordDetector lost;
    private final Optional<CommitMetadataWriter> metadata;
    private boolean failed;

    ReadMonitor(LostRecordDetector lost, Optional<CommitMetadataWriter> metadata) {
        this.lost = lost;
        this.metadata = metadata;
    }

    void started() {
        observe(lost::keepPollsShortWhileUnassigned);
    }

    void opened(Collection<TopicPartition> partitions) {
        observe(() -> lost.open(partitions));
    }

    /**
     * This method must be called when the task has taken the records of a poll, which may be none.
     *
     * @param untaken the offsets from which the task reads these records again, so that Kafka can still remove them
     */
    void delivered(Collection<SinkRecord> records, Map<TopicPartition, Long> untaken, boolean anyPending) {
        observe(() -> {
            Map<TopicPartition, OffsetSpan> batch = OffsetSpan.of(records);
            lost.check(batch);
            untaken.forEach(lost::continuesAt);
            metadata.ifPresent(writer -> writer.delivered(batch));
            if (records.isEmpty() && !anyPending) {
                lost.idle();
            }
            lost.keepPollsShortWhileUnassigned();
        });
    }

    /** Returns the offsets that are safe to commit, with metadata where there is any. */
    Map<TopicPartition, OffsetAndMetadata> withMetadata(
            Map<TopicPartition, OffsetAndMetadata> safe, Map<TopicPartition, OffsetAndMetadata> delivered) {
        Map<TopicPartition, OffsetAndMetadata> result = new HashMap<>(safe);
        observe(() -> {
            lost.committing(delivered);
            metadata.ifPresent(writer -> result.putAll(writer.addTo(safe, delivered)));
        });
        return result;
    }

    void closed(Collection<TopicPartition> partitions) {
        observe(() -> {
            lost.close(partitions);
            metadata.ifPresent(writer -> writer.close(partitions));
        });
    }

    private void observe(Runnable observation) {
        if (failed) {
            return;
        }
        try {
            observation.run();
        } catch (RuntimeException e) {
            failed = true;
            LOG.warn(
                    "The task has stopped looking for lost records and storing its state with its offsets, because that failed"
                            + " unexpectedly. Records are still delivered. Restart the task to turn it on again, and please report this.",
                    RedactedException.of(e));
        }
    }
}
