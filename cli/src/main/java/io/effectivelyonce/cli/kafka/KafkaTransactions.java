package io.effectivelyonce.cli.kafka;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.DescribeFeaturesOptions;
import org.apache.kafka.clients.admin.DescribeProducersResult;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Queries the brokers about the Kafka transactions that producers use in partitions. */
public record KafkaTransactions(KafkaAdmin admin) {
    /** Only advice needs the protocol's version, so brokers that hang must not delay a command for long. */
    private static final int FEATURES_TIMEOUT_MS = 5_000;

    /**
     * An open transaction. A consumer with {@code read_committed} can't read past its first offset.
     *
     * @param since the time at which the transaction began; empty if the brokers don't report it
     * @param id the producer's transactional ID; empty if no coordinator knows it, or if this principal may not see it
     */
    public record Open(OffsetRange heldBack, Optional<Instant> since, Optional<String> id) {}

    /** Returns the oldest open transaction of each partition that has one. */
    public List<Open> open(List<OffsetRange> ranges) {
        Map<TopicPartition, OffsetSpec> latest = new LinkedHashMap<>();
        ranges.forEach(range -> latest.put(range.partition(), OffsetSpec.latest()));
        // The uncommitted ends are read first, so that records which arrive in between don't look held back.
        Map<TopicPartition, ListOffsetsResultInfo> written = ends(latest, IsolationLevel.READ_UNCOMMITTED);
        Map<TopicPartition, ListOffsetsResultInfo> stable = ends(latest, IsolationLevel.READ_COMMITTED);
        return latest.keySet().stream()
                .map(each -> new OffsetRange(
                        each, stable.get(each).offset(), written.get(each).offset()))
                .filter(range -> range.size() > 0)
                .map(this::describe)
                .toList();
    }

    /**
     * Returns whether one of the partition's recent producers has used a transaction; empty if the broker reports no
     * producer.
     */
    public Optional<Boolean> areUsedIn(TopicPartition partition) {
        return producers(partition).stream()
                .map(producer -> producer.coordinatorEpoch().isPresent()
                        || producer.currentTransactionStartOffset().isPresent())
                .reduce(Boolean::logicalOr);
    }

    /** Returns the level of the cluster's feature {@code transaction.version}, which is 0 before Kafka 4. */
    public int protocolVersion() {
        DescribeFeaturesOptions options = new DescribeFeaturesOptions().timeoutMs(FEATURES_TIMEOUT_MS);
        FinalizedVersionRange level = admin.result(
                        admin.client.describeFeatures(options).featureMetadata(), "Describe on the cluster")
                .finalizedFeatures()
                .get("transaction.version");
        return level == null ? 0 : level.maxVersionLevel();
    }

    private Map<TopicPartition, ListOffsetsResultInfo> ends(
            Map<TopicPartition, OffsetSpec> latest, IsolationLevel level) {
        return admin.result(
                admin.client.listOffsets(latest, new ListOffsetsOptions(level)).all(),
                "Describe on the topics of " + latest.keySet());
    }

    /**
     * Prefers the coordinator's start time to the producer's timestamp, which is that of its last record and may belong
     * to an old event.
     */
    private Open describe(OffsetRange heldBack) {
        for (ProducerState producer : producers(heldBack.partition())) {
            if (producer.currentTransactionStartOffset().equals(OptionalLong.of(heldBack.from()))) {
                Optional<Instant> lastRecord = Optional.of(Instant.ofEpochMilli(producer.lastTimestamp()));
                Optional<Open> known = admin.report.check(
                        "Kafka's transactions", () -> queryCoordinator(heldBack, producer), Optional.empty());
                return known.orElse(new Open(heldBack, lastRecord, Optional.empty()));
            }
        }
        return new Open(heldBack, Optional.empty(), Optional.empty());
    }

    /** Returns empty if no coordinator knows the transaction, which is the case when it hangs. */
    private Optional<Open> queryCoordinator(OffsetRange heldBack, ProducerState producer) {
        ListTransactionsOptions filter =
                new ListTransactionsOptions().filterProducerIds(List.of(producer.producerId()));
        for (TransactionListing listed :
                admin.result(admin.client.listTransactions(filter).all(), "Describe on transactional IDs")) {
            String id = listed.transactionalId();
            TransactionDescription known = admin.result(
                    admin.client.describeTransactions(List.of(id)).description(id),
                    "Describe on transactional ID " + id);
            if (known.topicPartitions().contains(heldBack.partition())) {
                Optional<Long> start =
                        known.transactionStartTimeMs().stream().boxed().findFirst();
                return Optional.of(new Open(heldBack, start.map(Instant::ofEpochMilli), Optional.of(id)));
            }
            if (!producers(heldBack.partition()).contains(producer)) {
                return Optional.of(
                        new Open(heldBack, Optional.empty(), Optional.of(id))); // The transaction has just ended.
            }
        }
        return Optional.empty();
    }

    /**
     * Returns no producers if the request fails, because not every service that speaks Kafka's protocol supports it.
     */
    private List<ProducerState> producers(TopicPartition partition) {
        DescribeProducersResult request = admin.client.describeProducers(List.of(partition));
        return admin.report.check(
                "Kafka's transactions",
                () -> admin.result(request.partitionResult(partition), "Read on topic " + partition.topic())
                        .activeProducers(),
                List.of());
    }
}
