package io.effectivelyonce.endtoend.fault.records;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Old versions of products are published again, after newer ones. */
public record RepublishOutdated(int most, long seed) implements Fault {
    @Override
    public String kind() {
        return "outdated versions published again";
    }

    @Override
    public String description() {
        return most + " " + kind();
    }

    @Override
    public boolean strike(ShopRun run) {
        return run.republisher()
                .publish(run.republisher().someOutdated(most, new Random(seed)), ConsumerRecord::partition);
    }
}
