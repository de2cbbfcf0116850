package io.effectivelyonce.localstack.kafka;

import io.effectivelyonce.localstack.server.BuildLayout;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Kafka servers of a stack.
 *
 * @param servers the brokers, and the controller if it is a process of its own
 */
public record KafkaCluster(List<KafkaBroker> brokers, List<KafkaBroker> servers) {
    /** Returns one broker that is its own controller. */
    public static KafkaCluster ofOne(BuildLayout layout, Path stack, BrokerSettings settings) {
        List<KafkaBroker> alone = List.of(new KafkaBroker(layout, stack, settings, KafkaNode.alone()));
        return new KafkaCluster(alone, alone);
    }

    /**
     * Returns three brokers on which every topic has three replicas, of which two must confirm a write. The controller
     * is a fourth process, so that the cluster keeps its quorum whichever brokers fail.
     */
    public static KafkaCluster ofThree(BuildLayout layout, Path stack) {
        BrokerSettings settings = new BrokerSettings()
                .set("default.replication.factor", 3)
                .set("min.insync.replicas", 2)
                .set("transaction.state.log.min.isr", 2);
        for (String internal : List.of("offsets.topic", "transaction.state.log")) {
            settings.set(internal + ".replication.factor", 3).set(internal + ".num.partitions", 3);
        }
        KafkaNode controller = KafkaNode.controller();
        List<KafkaBroker> servers = Stream.of(
                        controller, controller.broker(2), controller.broker(3), controller.broker(4))
                .map(node -> new KafkaBroker(layout, stack, settings, node))
                .toList();
        return new KafkaCluster(servers.subList(1, servers.size()), servers);
    }

    /** Returns the addresses of all brokers. */
    public String bootstrapServers() {
        return brokers.stream().map(KafkaBroker::bootstrapServers).collect(Collectors.joining(","));
    }
}
