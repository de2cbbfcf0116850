package io.effectivelyonce.cli;

import java.util.Map;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** For tests that do to a topic and a group what time would do. */
public abstract class AbstractOffsetsIT extends AbstractCommandIT {
    protected void removeBefore(String topic, long offset) throws Exception {
        stack.admin
                .deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    /** Commits for a connector that doesn't run. */
    protected void commit(long offset) throws Exception {
        stack.admin
                .alterConsumerGroupOffsets(group(), Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    protected String note() throws Exception {
        return lastCommit().map(OffsetAndMetadata::metadata).orElse("");
    }
}
