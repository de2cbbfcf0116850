package io.effectivelyonce.endtoend.fault.servers;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Server;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.RandomParameters;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.time.Duration;

/**
 * The search server is killed after requests were repeated. For a while it executes requests, but its responses are
 * lost, and it doesn't sync its translog to disk. When it responds again, to the repeated requests, every document is
 * already in the index but none is on disk. Even so, each document below a committed offset must survive the kill.
 *
 * <p>The connector is paused first, so that it then reads all events at once. Otherwise it would send only as many as
 * fit into its requests in flight, and wait for a response before the others.
 */
public record KillSearchDuringRepeats(Duration paused) implements Fault {
    @Override
    public String kind() {
        return "search server killed after requests were repeated";
    }

    @Override
    public String description() {
        return kind() + ": events of " + RandomParameters.text(paused);
    }

    @Override
    public boolean strike(ShopRun run) {
        Sink sink = run.environment().sink(Connector.SINK_PRODUCTS);
        boolean met;
        run.load().pause();
        try {
            run.environment().awaitPassed(sink);
            sink.pause();
            run.load().resume();
            run.keepFor(paused);
            run.load().pause();
            run.products().awaitPublished();
            run.faultPoints().searchProxy().loseAnswers();
            run.faultPoints().index().syncItsLog(false);
            sink.resume();
            met = run.faultPoints().searchProxy().awaitLoss(PATIENCE)
                    && run.products().areIndexed(PATIENCE);
            run.faultPoints().index().syncItsLog(true);
            run.faultPoints().searchProxy().answerAgain();
            run.environment().awaitPassed(sink);
            run.environment().server(Server.SEARCH).kill();
            run.environment().server(Server.SEARCH).start();
            run.products().audit(sink);
        } finally {
            run.faultPoints().searchProxy().answerAgain();
            run.load().resume();
        }
        return met;
    }
}
