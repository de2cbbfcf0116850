package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.output.CommandException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares the target addresses in two configurations of a sink, without contacting any server. A reference that can't
 * be resolved on this machine matches no address.
 */
public record TargetSpelling(Sink file, Sink running) {
    private static final List<String> TARGET_OPTIONS =
            List.of("http.api.url", "smtp.host", "smtp.port", "index.name.format", "topic.index.map");

    /** Returns whether both name the same target, and the same table of event IDs if they have one. */
    public boolean isSame() {
        return hasSameAddress() && areEqual(TargetSpelling::idTable);
    }

    /** Returns the words for a part of the target that both name alike, if there is one. */
    public Optional<String> sharedPart() {
        if (hasSameAddress() || sharesTableOrIndex()) {
            return Optional.of("target");
        }
        boolean sharesIds = file.traits().idTable().isPresent() && areEqual(TargetSpelling::idTable);
        return sharesIds ? Optional.of("table of event IDs") : Optional.empty();
    }

    private boolean hasSameAddress() {
        return file.differences(running, TARGET_OPTIONS).isEmpty() && areEqual(Sink::tablesAddress);
    }

    /** Different options can give a topic the same table or index, as when a map overrides the changed format. */
    private boolean sharesTableOrIndex() {
        return file.traits().targetNames().isPresent()
                && areEqual(sink -> List.of(
                        sink.tablesAddress().url(),
                        sink.tablesAddress().instance(),
                        sink.tablesAddress().searchPath()))
                && file.topics().stream()
                        .anyMatch(topic -> file.targetOf(topic).isPresent() && areEqual(sink -> sink.targetOf(topic)));
    }

    private static Optional<TableAddress> idTable(Sink sink) {
        return sink.traits().idTable().map(table -> sink.claimsAddress());
    }

    private boolean areEqual(Function<Sink, ?> part) {
        return CommandException.valueOr(() -> part.apply(file).equals(part.apply(running)), false);
    }
}
