package io.effectivelyonce.endtoend.fault.repairs;

import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import java.util.stream.Stream;

/**
 * The operator replays the last seconds with the command, and takes no for an answer. The audit shows whether its
 * {@code safe} was true. It must refuse the control.
 */
public record Replay(Connector first, int seconds) implements Fault {
    @Override
    public String kind() {
        return "operator replays";
    }

    @Override
    public String description() {
        return kind() + " the last " + seconds + " s: " + first + ", or else another sink";
    }

    @Override
    public boolean strike(ShopRun run) {
        Environment environment = run.environment();
        Sink control = environment.sink(Connector.SINK_NAIVE);
        environment.awaitPassed(control);
        CommandRun plan = environment.command("replay " + control.name() + " --from beginning");
        if (!plan.objects()) {
            throw new IllegalStateException("The replay of a sink without claims was not refused:\n" + plan);
        }
        return Stream.concat(Stream.of(first), Connector.eventSinks().stream())
                .distinct()
                .filter(connector -> connector != Connector.SINK_NAIVE)
                .anyMatch(connector -> replays(environment, environment.sink(connector)));
    }

    private boolean replays(Environment environment, Sink sink) {
        CommandRun replay = environment.command("replay " + sink.name() + " --from " + seconds + "s --execute --json");
        return !replay.objects() && !replay.succeeded().json().path("offsets").isEmpty();
    }
}
