package io.effectivelyonce.cli.kafka;

import io.effectivelyonce.cli.output.CommandException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** What Kafka knows of the transactions in partitions. */
public final class Transactions {
    /**
     * A transaction that keeps a reader with {@code read_committed} from the offsets after its beginning.
     *
     * @param since empty if Kafka doesn't tell
     * @param id its transactional id; empty if no coordinator knows it, or tells this principal
     */
    public record Open(OffsetRange heldBack, Optional<Instant> since, Optional<String> id) {}

    private final KafkaAdmin admin;

    public Transactions(KafkaAdmin admin) {
        this.admin = admin;
    }

    /** The oldest open transaction of each partition that has one. */
    public List<Open> open(List<OffsetRange> ranges) {
        List<TopicPartition> partitions =
                ranges.stream().map(OffsetRange::partition).toList();
        // in this order, so that records which come in between don't look held back
        Map<TopicPartition, Long> written = ends(partitions, IsolationLevel.READ_UNCOMMITTED);
        Map<TopicPartition, Long> stable = ends(partitions, IsolationLevel.READ_COMMITTED);
        return partitions.stream()
                .map(partition -> new OffsetRange(partition, stable.get(partition), written.get(partition)))
                .filter(range -> range.size() > 0)
                .map(this::describe)
                .toList();
    }

    /** Whether the partition's recent producers are known, and none of them has used a transaction. */
    public boolean areUnused(TopicPartition partition) {
        List<ProducerState> producers = producers(partition);
        return !producers.isEmpty() && producers.stream().noneMatch(Transactions::isTransactional);
    }

    /** Whether one of the partition's recent producers has used a transaction. */
    public boolean areUsed(TopicPartition partition) {
        return producers(partition).stream().anyMatch(Transactions::isTransactional);
    }

    private static boolean isTransactional(ProducerState producer) {
        return producer.coordinatorEpoch().isPresent()
                || producer.currentTransactionStartOffset().isPresent();
    }

    private Map<TopicPartition, Long> ends(List<TopicPartition> partitions, IsolationLevel level) {
        Map<TopicPartition, OffsetSpec> latest =
                partitions.stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        admin.ask(client -> client.listOffsets(latest, new ListOffsetsOptions(level))
                        .all())
                .forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    /** The coordinator's time comes first, because a producer's is that of its last record, which may be an old event. */
    private Open describe(OffsetRange heldBack) {
        Optional<ProducerState> producer = producers(heldBack.partition()).stream()
                .filter(each -> each.currentTransactionStartOffset().equals(OptionalLong.of(heldBack.from())))
                .findFirst();
        try {
            Optional<String> id = producer.flatMap(each -> admin
                            .ask(client -> client.listTransactions(
                                            new ListTransactionsOptions().filterProducerIds(List.of(each.producerId())))
                                    .all())
                            .stream()
                            .findFirst())
                    .map(TransactionListing::transactionalId);
            if (id.isPresent()) {
                TransactionDescription known = admin.ask(
                        client -> client.describeTransactions(List.of(id.get())).description(id.get()));
                if (known.topicPartitions().contains(heldBack.partition())) {
                    return new Open(
                            heldBack,
                            known.transactionStartTimeMs().stream()
                                    .mapToObj(Instant::ofEpochMilli)
                                    .findFirst(),
                            id);
                }
                if (!producers(heldBack.partition()).contains(producer.get())) {
                    return new Open(heldBack, Optional.empty(), id); // it has just ended
                }
            }
        } catch (CommandException e) {
            // the partition's own knowledge has to do
        }
        return new Open(heldBack, producer.map(each -> Instant.ofEpochMilli(each.lastTimestamp())), Optional.empty());
    }

    private List<ProducerState> producers(TopicPartition partition) {
        try {
            return admin.ask(client ->
                            client.describeProducers(List.of(partition)).partitionResult(partition))
                    .activeProducers();
        } catch (CommandException e) {
            return List.of(); // not every service that speaks Kafka's protocol has this request
        }
    }
}
