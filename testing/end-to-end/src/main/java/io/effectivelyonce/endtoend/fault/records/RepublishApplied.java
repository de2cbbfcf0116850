package io.effectivelyonce.endtoend.fault.records;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Orders are published again that the control has certainly applied, because it has committed their offsets. A sink
 * without claims must write them twice, however slow the machine is. If it doesn't, the control proves nothing.
 */
public record RepublishApplied(int most, long seed) implements Fault {
    @Override
    public String kind() {
        return "applied orders published again";
    }

    @Override
    public String description() {
        return most + " " + kind();
    }

    @Override
    public boolean strike(ShopRun run) {
        List<ConsumerRecord<String, String>> orders = run.republisher().some(Topic.ORDERS, most, new Random(seed));
        run.environment().awaitPassed(run.environment().sink(Connector.SINK_NAIVE));
        return run.republisher().publish(orders, ConsumerRecord::partition);
    }
}
