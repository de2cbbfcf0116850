package io.effectivelyonce.endtoend.fault.repairs;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.ProductIndex;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;

/** The operator moves the documents into a new index with the command, which then has the alias. */
public record MoveIndex() implements Fault {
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
        Sink sink = run.environment().sink(Connector.SINK_PRODUCTS);
        run.environment().awaitPassed(sink);
        run.environment()
                .command("move-index " + sink.name() + " --from " + ProductIndex.ALIAS + " --to "
                        + run.faultPoints().index().nextName() + " --remove-old --execute")
                .succeeded();
        // it names the alias again
        sink.register();
        return true;
    }
}
