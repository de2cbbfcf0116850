package io.effectivelyonce.endtoend.workload;

import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.Publisher;
import io.effectivelyonce.endtoend.environment.Topic;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Publishes invalid records among the events. */
public final class PoisonPublisher {
    private final Publisher publisher;
    private final Set<String> keys = new HashSet<>();
    private int number;

    /** Uses this publisher. */
    public PoisonPublisher(Publisher publisher) {
        this.publisher = publisher;
    }

    /** Publishes one invalid record of every kind, each to a random partition. */
    public void publish(Random random) {
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        for (Poison poison : Poison.KINDS) {
            number++;
            records.add(poison.record(number, random.nextInt(Environment.PARTITIONS)));
        }
        records.forEach(record -> keys.add(record.key()));
        publisher.publish(records);
    }

    /** Publishes one invalid record with this number of characters. */
    public void publishLarge(Topic topic, int characters) {
        number++;
        ProducerRecord<String, String> record = Poison.large(topic, characters).record(number, 0);
        keys.add(record.key());
        publisher.publish(List.of(record));
    }

    /** The keys of all records that were published so far. */
    public Set<String> keys() {
        return Set.copyOf(keys);
    }
}
