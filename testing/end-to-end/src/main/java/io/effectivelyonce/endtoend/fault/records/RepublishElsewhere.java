package io.effectivelyonce.endtoend.fault.records;

import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.util.Random;

/** Events are published again, but to another partition than before. */
public record RepublishElsewhere(Topic topic, int most, long seed) implements Fault {
    @Override
    public String kind() {
        return "events published again to another partition";
    }

    @Override
    public String description() {
        return most + " " + kind() + ": " + topic;
    }

    @Override
    public boolean strike(ShopRun run) {
        return run.republisher()
                .publish(
                        run.republisher().some(topic, most, new Random(seed)),
                        record -> (record.partition() + 1) % Environment.PARTITIONS);
    }
}
