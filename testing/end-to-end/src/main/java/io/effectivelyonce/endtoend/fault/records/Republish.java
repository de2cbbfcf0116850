package io.effectivelyonce.endtoend.fault.records;

import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Events are published again, at new offsets. */
public record Republish(Topic topic, int most, long seed) implements Fault {
    @Override
    public String kind() {
        return "events published again";
    }

    @Override
    public String description() {
        return most + " " + kind() + ": " + topic;
    }

    @Override
    public boolean strike(ShopRun run) {
        return run.republisher()
                .publish(run.republisher().some(topic, most, new Random(seed)), ConsumerRecord::partition);
    }
}
