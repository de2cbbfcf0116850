package io.effectivelyonce.endtoend.fault;

import java.util.Random;

/** Invalid records of every kind are published among the events. */
record PublishPoison(long seed) implements Fault {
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
