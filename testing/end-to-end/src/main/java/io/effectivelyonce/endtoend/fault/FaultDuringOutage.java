package io.effectivelyonce.endtoend.fault;

/** A fault during an outage. */
public record FaultDuringOutage(Outage outage, Fault other) implements Fault {
    @Override
    public String kind() {
        return outage.kind() + ", and meanwhile: " + other.kind();
    }

    @Override
    public String description() {
        return outage.description() + ", and meanwhile: " + other.description();
    }

    @Override
    public boolean strike(ShopRun run) {
        try {
            boolean met = outage.begin(run);
            met &= other.strike(run);
            run.keepFor(outage.length());
            return met;
        } finally {
            outage.end(run);
        }
    }
}
