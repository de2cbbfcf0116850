package io.effectivelyonce.cli.sink;

import static java.util.stream.Collectors.toMap;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;

/**
 * Moves the offsets of a stopped sink, and writes the time of the move into their commit metadata. That timestamp tells
 * {@code status} that the lag is due to a replay. The tasks' next commit overwrites it.
 *
 * <p>Connect changes the JDBC sink's offsets table before Kafka's offsets, so that sink may read records again even if
 * Kafka has rejected the move.
 */
public final class OffsetMover {
    private static final String PREFIX = "eo1 MOVED ";
    private static final Pattern MOVED = Pattern.compile(PREFIX + "(\\d{1,12})");

    private OffsetMover() {}

    public static void to(List<RecordPosition> newOffsets, Sink sink) {
        sink.connect().moveOffsets(sink.connector(), newOffsets);
        String metadata = PREFIX + Instant.now().getEpochSecond();
        Function<RecordPosition, OffsetAndMetadata> commitOf =
                position -> new OffsetAndMetadata(position.offset(), metadata);
        try {
            sink.admin().commit(sink.group(), newOffsets.stream().collect(toMap(RecordPosition::partition, commitOf)));
        } catch (CommandException e) {
            // The sink must be resumed even without the metadata.
            sink.cluster()
                    .report()
                    .warn("status may report " + sink.name() + " as behind before its next commit: " + e.getMessage());
        }
    }

    /** Returns when the CLI moved the sink to this offset, or empty if a task committed the offset. */
    public static Optional<Instant> timeOf(OffsetAndMetadata commit) {
        return Optional.of(MOVED.matcher(commit.metadata()))
                .filter(Matcher::matches)
                .map(found -> Instant.ofEpochSecond(Long.parseLong(found.group(1))));
    }
}
