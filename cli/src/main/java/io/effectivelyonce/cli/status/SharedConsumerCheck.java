package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.TableAddress;
import io.effectivelyonce.sink.inspect.DedupeTable;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Detects that two sinks share a consumer group or a consumer name, in which case each of them applies only some of the
 * records.
 */
public final class SharedConsumerCheck {
    private SharedConsumerCheck() {}

    /** Returns a sentence that states the other connector and the fix; empty if the sink shares neither name. */
    public static Optional<String> conflict(Sink sink) {
        for (Connector other : sink.connector().isDeployed() ? sink.cluster().deployed() : List.<Connector>of()) {
            if (other.name().equals(sink.name()) || other.is("STOPPED")) {
                continue;
            }
            if (other.group().equals(sink.connector().group())) {
                return Optional.of(other + " has the same consumer group, so each of the two may get only some of"
                        + " the partitions; stop one, and give it its own consumer.override.group.id. It then reads"
                        + " from the beginning, so check that with replay before you resume it");
            }
            // If the other sink's configuration can't be read, its own status says so.
            if (sink.check("whether " + other + " has the consumer name", () -> sharesClaims(sink, other), false)) {
                return Optional.of(
                        other + " reads the same topic under the same consumer name, so an event is applied by"
                                + " only one of the two; give the newer one its own dedupe.consumer or"
                                + " delivery.consumer. That doesn't apply the events that either has missed, and under"
                                + " the new name a replay repeats what it has applied; see"
                                + " docs/runbook/replay.md#two-sinks-had-one-consumer-name");
            }
        }
        return Optional.empty();
    }

    private static boolean sharesClaims(Sink sink, Connector connector) {
        Optional<Sink> other = sink.cluster().asSink(connector);
        if (other.isEmpty() || Collections.disjoint(other.get().topics(), sink.topics())) {
            return false;
        }
        TableAddress address = sink.claimsAddress();
        TableAddress others = other.get().claimsAddress();
        boolean isSame = address.probablyIs(others);
        if (!(isSame || address.mayBe(others))
                || consumer(sink).isEmpty()
                || !consumer(sink).equals(consumer(other.get()))) {
            return false;
        }
        if (!isSame) {
            sink.cluster()
                    .report()
                    .warn(sink.name() + " and " + connector + " read the same topic under the same"
                            + " consumer name, and differ in currentSchema. If both find the same table of event IDs,"
                            + " an event is applied by only one of the two; qualify each table name with its schema");
        }
        return isSame;
    }

    private static Optional<String> consumer(Sink sink) {
        return sink.inspector().table().map(DedupeTable::consumer);
    }
}
