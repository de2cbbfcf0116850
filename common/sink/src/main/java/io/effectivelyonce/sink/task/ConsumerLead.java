package io.effectivelyonce.sink.task;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures how far the task's consumer is from the beginning of a partition. Connect exposes neither the consumer nor
 * the Kafka credentials to a task, so this class reads the consumer's metric {@code records-lead}. The result is empty
 * if the worker doesn't publish that metric in JMX.
 */
final class ConsumerLead implements Function<TopicPartition, OptionalLong> {
    private static final String THREAD = "task-thread-";

    private final String clientId;
    private final Map<TopicPartition, ObjectName> names = new HashMap<>();

    /** An instance must be created on the task's thread, because the name of that thread contains the task's number. */
    ConsumerLead(Map<String, String> props) {
        this.clientId = clientId(props);
    }

    static String clientId(Map<String, String> props) {
        return props.getOrDefault(
                "consumer.override.client.id",
                Thread.currentThread().getName().replaceFirst(THREAD, "connector-consumer-"));
    }

    @Override
    public OptionalLong apply(TopicPartition partition) {
        try {
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            if (!names.containsKey(partition)) {
                find(server, partition).ifPresent(name -> names.put(partition, name));
            }
            return names.containsKey(partition)
                            && server.getAttribute(names.get(partition), "records-lead") instanceof Double lead
                            && !lead.isNaN()
                    ? OptionalLong.of(lead.longValue())
                    : OptionalLong.empty();
        } catch (JMException e) {
            return OptionalLong.empty(); // the consumer has fetched nothing since it got the partition
        }
    }

    /** Workers before 4.0 write the dots of a topic as underscores. */
    private Optional<ObjectName> find(MBeanServer server, TopicPartition partition) throws JMException {
        ObjectName pattern = new ObjectName(
                "kafka.consumer:type=consumer-fetch-manager-metrics,partition=" + partition.partition() + ",*");
        List<ObjectName> ofConsumer = server.queryNames(pattern, null).stream()
                .filter(name -> has(name, "client-id", clientId))
                .toList();
        return Stream.of(partition.topic(), partition.topic().replace('.', '_'))
                .flatMap(topic -> ofConsumer.stream().filter(name -> has(name, "topic", topic)))
                .findFirst();
    }

    static boolean has(ObjectName name, String key, String value) {
        return value.equals(name.getKeyProperty(key)) || ObjectName.quote(value).equals(name.getKeyProperty(key));
    }
}
