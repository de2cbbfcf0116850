package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.TargetSpelling;
import java.util.Optional;

/**
 * The operator's declaration of which target a repair's configuration file points to. The address alone doesn't show
 * whether it is a tunnel to the running connector's target or a copy.
 */
public enum FileTarget {
    UNSTATED,
    SAME,
    /** The repair is a test run, so no decision is stored and no key is released. */
    COPY;

    private static final String CHOICE = ". If the file reaches the real target, add --same-target, which closes the"
            + " dead letters. If it points to a copy or a test service, add --rehearse";

    /** Returns a plan without steps, which is refused if the target is not what the operator says. */
    Plan check(Sink sink) {
        if (this == COPY) {
            return checkCopy(sink);
        }
        return this == UNSTATED && sink.connector().isFromFile() ? checkSame(sink) : Plan.nothing(ExitCodes.OK);
    }

    /** While Connect doesn't answer, the operator's word is all there is. */
    private static Plan checkCopy(Sink file) {
        return file.check("the running connector's target", () -> running(file), Optional.<Sink>empty())
                .flatMap(running -> new TargetSpelling(file, running).sharedPart())
                .map(shared ->
                        Plan.refused("nothing was changed: this is not a test run, because the file has the " + shared
                                + " of the running " + file.name()
                                + ". Use a file that points to a copy of the database, another"
                                + " index, or a test service and another delivery table"))
                .orElse(Plan.nothing(
                        ExitCodes.OK,
                        Section.message("This is a test run, so no decision is stored and no dead letter is closed.")));
    }

    private static Plan checkSame(Sink file) {
        Optional<Sink> running;
        try {
            running = running(file);
        } catch (CommandException e) {
            return Plan.refused("nothing was changed: the file can't be compared with the running " + file.name() + " ("
                    + e.getMessage() + ")" + CHOICE);
        }
        if (running.isPresent() && !new TargetSpelling(file, running.get()).isSame()) {
            return Plan.refused("nothing was changed: the file points to a different target than the running "
                    + file.name() + CHOICE);
        }
        return Plan.nothing(ExitCodes.OK);
    }

    private static Optional<Sink> running(Sink file) {
        return file.connect().connectors().stream()
                .filter(connector -> connector.name().equals(file.name()))
                .findAny()
                .flatMap(file.cluster()::asSink);
    }
}
