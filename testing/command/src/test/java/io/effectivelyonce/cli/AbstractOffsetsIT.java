package io.effectivelyonce.cli;

import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** For tests that do to a topic and a group what time would do. */
abstract class AbstractOffsetsIT extends AbstractCommandIT {
    String group() {
        return "connect-" + name;
    }

    void removeBefore(String topic, long offset) throws Exception {
        try (Admin admin = stack.servers.kafka().admin()) {
            admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(offset)))
                    .all()
                    .get();
        }
    }

    /** Commits for a connector that doesn't run. */
    void commit(long offset) throws Exception {
        try (Admin admin = stack.servers.kafka().admin()) {
            admin.alterConsumerGroupOffsets(group(), Map.of(new TopicPartition(name, 0), new OffsetAndMetadata(offset)))
                    .all()
                    .get();
        }
    }

    long committed() throws Exception {
        return lastCommit().map(OffsetAndMetadata::offset).orElse(-1L);
    }

    String note() throws Exception {
        return lastCommit().map(OffsetAndMetadata::metadata).orElse("");
    }

    private Optional<OffsetAndMetadata> lastCommit() throws Exception {
        try (Admin admin = stack.servers.kafka().admin()) {
            return Optional.ofNullable(admin.listConsumerGroupOffsets(group())
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition(name, 0)));
        }
    }
}
