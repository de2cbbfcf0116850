package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.RandomParameters;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/**
 * The business database stops reading in the middle of a COPY. The sink must close the connection on its own, because
 * its read timeout doesn't apply while it is still writing. Only an event nearly as large as the producer's limit fills
 * the buffers between them.
 */
public record StopReading(Duration length) implements Fault {
    @Override
    public String kind() {
        return "business database stops reading in the middle of a COPY";
    }

    @Override
    public String description() {
        return kind() + " for " + RandomParameters.text(length);
    }

    @Override
    public boolean strike(ShopRun run) {
        run.faultPoints().databaseProxy().stopReading(length);
        run.largeOrders().place();
        return run.faultPoints().databaseProxy().awaitGivenUp(PATIENCE);
    }
}
