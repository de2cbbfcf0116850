package io.effectivelyonce.endtoend.fault.records;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.util.Random;

/** Invalid records of every kind are published among the events. */
public record PublishPoison(long seed) implements Fault {
    @Override
    public String kind() {
        return "poison of every kind";
    }

    @Override
    public String description() {
        return kind();
    }

    @Override
    public boolean strike(ShopRun run) {
        run.poison().publish(new Random(seed));
        return true;
    }
}
