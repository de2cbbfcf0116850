package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.RecordException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Finds the records at which a sink's tasks have failed. */
final class FailedRecords {
    /**
     * Connect doesn't name the record on which a converter failed, so this many offsets after the committed one are
     * searched.
     */
    private static final int SEARCHED = 100_000;

    /** @param cause the simple name of the innermost exception of the converter or transform on this machine */
    private record Unreadable(RecordPosition position, String cause) {}

    private FailedRecords() {}

    /**
     * Returns the records, which is none if no task has failed at a record. A record that this machine can't read
     * counts only if a task has failed with the same cause, because a schema registry that only this machine can't
     * reach makes every record unreadable.
     */
    static List<RecordPosition> of(Sink sink, SinkOffsets offsets, List<OffsetRange> all) {
        List<RecordPosition> named = List.copyOf(sink.connector().stoppedAt().keySet());
        if (!named.isEmpty() || !sink.connector().failedBeforeTheSink()) {
            return named;
        }
        List<Unreadable> unreadable = all.stream()
                .flatMap(range -> unreadable(sink, offsets, range).stream())
                .toList();
        List<String> causes = sink.connector().causesBeforeTheSink();
        List<RecordPosition> matching = unreadable.stream()
                .filter(record -> causes.isEmpty() || causes.contains(record.cause()))
                .map(Unreadable::position)
                .toList();
        if (matching.isEmpty() && !unreadable.isEmpty()) {
            Unreadable first = unreadable.get(0);
            throw CommandException.refused("nothing was changed: this machine can't read " + first.position()
                    + " because of " + first.cause() + ", but the task has failed with " + causes.get(0)
                    + ", so that record may be valid. Run the CLI where it has the worker's converters and reaches"
                    + " their servers, such as the schema registry");
        }
        return matching;
    }

    /**
     * Returns the first unreadable record after the committed offset. A task that began at the end of the partition has
     * not read the older unreadable records, so it gets all of them, the newest first.
     */
    private static List<Unreadable> unreadable(Sink sink, SinkOffsets offsets, OffsetRange range) {
        boolean beganAtEnd = offsets.skipsRecords(range);
        long from = beganAtEnd ? range.until() - SEARCHED : offsets.start(range);
        List<Unreadable> found = new ArrayList<>();
        sink.reader().forEach(List.of(range.notBefore(from).before(from + SEARCHED)), raw -> {
            try {
                if (beganAtEnd || found.isEmpty()) {
                    sink.records().decode(raw);
                }
            } catch (RecordException e) {
                found.add(new Unreadable(RecordPosition.of(raw), e.reason()));
            }
        });
        Collections.reverse(found);
        return found;
    }
}
