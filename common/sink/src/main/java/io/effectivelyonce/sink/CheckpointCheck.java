package io.effectivelyonce.sink;

import java.time.Duration;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads ahead to the end of a checkpoint to confirm that a topic was replaced, before a record that is too new for its
 * offset fails the task. In a different topic with the same name, the records after a new event are new too. If the
 * last record at or below the checkpoint's offset is old, the topic is unchanged, and the sink had simply never seen
 * the newer record.
 *
 * <p>The check only inspects the records. The task commits none of them, and reads them again afterwards, so a task
 * that dies meanwhile has changed nothing. Only the task thread uses this class.
 */
final class CheckpointCheck {

    /** Another topic of the same name may end below the checkpoint's offset, or take weeks to reach it. */
    static final Duration TIME_LIMIT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointCheck.class);

    private final ReadPosition checkpoint;
    private boolean begun;
    private boolean reached;
    private boolean lastIsOld;
    private long lastPoll;
    private long spentNanos;

    CheckpointCheck(ReadPosition checkpoint, long nanoTime) {
        this.checkpoint = checkpoint;
        this.lastPoll = nanoTime;
    }

    /** Takes the partition's next record. */
    void read(SinkRecord record) {
        begun = true;
        if (record.originalKafkaOffset() <= checkpoint.offset() && record.timestamp() != null) {
            lastIsOld = record.timestamp() <= checkpoint.newest();
        }
        reached |= record.originalKafkaOffset() >= checkpoint.offset();
    }

    /**
     * Counts the time since the last poll, unless Kafka has not begun to deliver or the task has paused the partition.
     */
    void polled(long nanoTime, boolean paused) {
        if (begun && !paused) {
            spentNanos += nanoTime - lastPoll;
        }
        lastPoll = nanoTime;
    }

    boolean hasEnded() {
        return reached || spentNanos >= TIME_LIMIT.toNanos();
    }

    /**
     * Returns whether the partition has reached the checkpoint's offset with a record that is as old as the checkpoint
     * requires.
     */
    boolean confirmsCheckpoint() {
        return reached && lastIsOld;
    }

    void logBegin(TopicPartition partition) {
        LOG.info(
                "{}: a record is newer than those that the sink has read up to offset {}. Reading ahead to that"
                        + " offset for at most {} s, to see whether the topic is still the same.",
                partition,
                checkpoint.offset(),
                TIME_LIMIT.toSeconds());
    }

    void logResult(TopicPartition partition) {
        if (confirmsCheckpoint()) {
            LOG.info(
                    "{}: the topic still has an old record at offset {}, so it is the same, and the task continues.",
                    partition,
                    checkpoint.offset());
        } else if (reached) {
            LOG.warn("{}: the topic no longer has an old record at offset {}.", partition, checkpoint.offset());
        } else {
            LOG.warn(
                    "{}: reading ahead has not reached offset {} in {} s, so the topic seems to end before it. If the"
                            + " connector was paused or Kafka was slow meanwhile, restart the task to repeat the check.",
                    partition,
                    checkpoint.offset(),
                    TIME_LIMIT.toSeconds());
        }
    }

    ReadPosition checkpoint() {
        return checkpoint;
    }
}
