package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.DedupeTable;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/** Finds another connector with a sink's consumer group or consumer name. Each of the two then handles only a part of the records. */
public final class SharedNames {
    private SharedNames() {}

    public static Optional<Notice> of(Sink sink) {
        List<Connector> deployed =
                sink.connector().status().isPresent() ? sink.cluster().deployed() : List.of();
        return deployed.stream()
                .filter(other -> !other.name().equals(sink.name()) && !other.is("STOPPED"))
                .flatMap(other -> shared(sink, other).stream())
                .findFirst()
                .map(text -> new Notice(Notice.Kind.SHARED, text, true));
    }

    private static Optional<String> shared(Sink sink, Connector other) {
        if (other.group().equals(sink.connector().group())) {
            return Optional.of(
                    other + " has the same consumer group, so each of the two may get only some of the partitions;"
                            + " stop one, and give it its own consumer.override.group.id. It then reads from the beginning, so check that with replay before you resume it");
        }
        try {
            return sink.cluster()
                    .asSink(other)
                    .filter(second -> !Collections.disjoint(second.topics(), sink.topics())
                            && second.claimsAddress().equals(sink.claimsAddress())
                            && consumer(sink).isPresent()
                            && consumer(sink).equals(consumer(second)))
                    .map(
                            second -> other
                                    + " reads the same topic under the same consumer name, so an event has its effect in only one of the two;"
                                    + " give the newer one its own dedupe.consumer or delivery.consumer. Under that name a replay repeats what it has applied");
        } catch (CommandException | KafkaException e) {
            return Optional.empty(); // the answer about the other connector says that it can't be read
        }
    }

    private static Optional<String> consumer(Sink sink) {
        return sink.inspector().table().map(DedupeTable::consumer);
    }
}
