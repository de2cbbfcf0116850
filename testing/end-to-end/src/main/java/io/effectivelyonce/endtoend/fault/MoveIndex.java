package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.environment.Connector;

/** All documents are copied with their versions into a new index, and the alias then points to it. The sink is stopped meanwhile. */
record MoveIndex() implements Fault {
    @Override
    public String kind() {
        return "index moved behind its alias";
    }

    @Override
    public String description() {
        return kind();
    }

    @Override
    public boolean strike(ShopRun run) {
        run.environment().sink(Connector.SINK_PRODUCTS).stop();
        run.faultPoints().index().move();
        run.environment().sink(Connector.SINK_PRODUCTS).resume();
        return true;
    }
}
