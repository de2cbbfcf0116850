package io.effectivelyonce.cli.kafka;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** The members and the offsets of a consumer group. A group that doesn't exist has neither. */
public record ConsumerGroup(KafkaAdmin admin, String name) {

    public Map<TopicPartition, Long> offsets() {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        admin.committed(name).forEach((partition, commit) -> offsets.put(partition, commit.offset()));
        return offsets;
    }

    public void commit(List<RecordPosition> positions) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        positions.forEach(position -> offsets.put(position.partition(), new OffsetAndMetadata(position.offset())));
        admin.commit(name, offsets);
    }

    /** Returns the client ID and the host of each member. */
    public List<String> members() {
        return describe().stream()
                .flatMap(group -> group.members().stream())
                .map(ConsumerGroup::nameOf)
                .toList();
    }

    /**
     * Returns the members that have a partition of these topics. The result is empty during a rebalance, because Kafka
     * then lists the members without their partitions.
     */
    public Optional<List<String>> readersOf(Collection<String> topics) {
        Optional<ConsumerGroupDescription> active =
                describe().filter(group -> !group.members().isEmpty());
        if (active.isPresent() && active.get().groupState() != GroupState.STABLE) {
            return Optional.empty();
        }
        return Optional.of(active.stream()
                .flatMap(group -> group.members().stream())
                .filter(member -> member.assignment().topicPartitions().stream()
                        .anyMatch(partition -> topics.contains(partition.topic())))
                .map(ConsumerGroup::nameOf)
                .toList());
    }

    /** Returns whether the group has finished its rebalance without assigning this partition to a member. */
    public boolean leavesUnassigned(TopicPartition partition) {
        return describe()
                .filter(group -> group.groupState() == GroupState.STABLE)
                .filter(group -> group.members().stream()
                        .noneMatch(
                                member -> member.assignment().topicPartitions().contains(partition)))
                .isPresent();
    }

    private Optional<ConsumerGroupDescription> describe() {
        CompletionStage<Optional<ConsumerGroupDescription>> request = admin.client
                .describeConsumerGroups(List.of(name))
                .describedGroups()
                .get(name)
                .toCompletionStage()
                .thenApply(Optional::of)
                .exceptionallyCompose(failure -> failure.getCause() instanceof GroupIdNotFoundException
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
        return admin.result(request.toCompletableFuture(), "Describe on group " + name);
    }

    private static String nameOf(MemberDescription member) {
        return member.clientId() + " on " + member.host().replaceFirst("^/", "");
    }

    @Override
    public String toString() {
        return "group " + name;
    }
}
