package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.environment.Connector;

/** The offsets of a sink are set to the same fraction of their values in each partition. */
record ResetToRandomPoint(Connector connector, int percent) implements Fault {
    @Override
    public String kind() {
        return "offsets reset to a random point";
    }

    @Override
    public String description() {
        return "offsets reset to " + percent + " % of where they were: " + connector;
    }

    @Override
    public boolean strike(ShopRun run) {
        run.environment().sink(connector).stop();
        boolean met = run.environment().sink(connector).moveOffsets(offset -> offset * percent / 100);
        run.environment().sink(connector).resume();
        return met;
    }
}
