package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/** All connections to the business database are closed while transactions are in progress. */
public record CutConnections(int times) implements Fault {
    @Override
    public String kind() {
        return "connections to the business database cut";
    }

    @Override
    public String description() {
        return kind() + ", " + times + " times";
    }

    @Override
    public boolean strike(ShopRun run) {
        boolean met = false;
        for (int i = 0; i < times; i++) {
            met |= run.faultPoints().databaseProxy().awaitRequest(PATIENCE);
            run.faultPoints().databaseProxy().cut();
        }
        return met;
    }
}
