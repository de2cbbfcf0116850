package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.Row;
import io.effectivelyonce.cli.sink.Event;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Asks a sink about every record that a replay would read again. */
final class ReplayCheck {
    /** From the best to the worst. */
    enum Verdict {
        SAFE,
        CANNOT_KNOW,
        UNSAFE
    }

    private enum Prospect {
        DUPLICATE(Verdict.SAFE, "have no second effect"),
        PASSED(Verdict.SAFE, "be filtered, or passed as too old"),
        TRIED_AGAIN(Verdict.SAFE, "be tried again, as they were rejected"),
        UNEXPLAINED(Verdict.CANNOT_KNOW, "be applied; twice if the consumer or the ids have changed"),
        UNREADABLE(Verdict.CANNOT_KNOW, "be rejected, unless they are unreadable only on this machine"),
        IN_DOUBT(Verdict.CANNOT_KNOW, "be in doubt again; see 'unknown list'"),
        OVERWRITE(Verdict.CANNOT_KNOW, "bring back an old state until later events follow"),
        STOP(Verdict.UNSAFE, "stop the task"),
        REPEAT(Verdict.UNSAFE, "have their effect again");

        final Verdict verdict;
        final String text;

        Prospect(Verdict verdict, String text) {
            this.verdict = verdict;
            this.text = text;
        }
    }

    private final Map<Prospect, Long> counts = new EnumMap<>(Prospect.class);
    private final Map<Prospect, Event> examples = new EnumMap<>(Prospect.class);
    private final DeadLetterQueue queue;
    private final boolean toleratesErrors;

    ReplayCheck(Sink sink, List<OffsetRange> ranges, Instant from) {
        this.queue = new DeadLetterQueue(sink, from, original -> true);
        this.toleratesErrors = sink.option("errors.tolerance").equalsIgnoreCase("all");
        sink.reader().read(ranges, batch -> sink.events().lookUp(batch).forEach(this::count));
    }

    private void count(Event event) {
        Prospect prospect = switch (event.finding()) {
            case APPLIED, SUPERSEDED, REPEATABLE -> Prospect.DUPLICATE;
            case FILTERED, TOO_OLD -> Prospect.PASSED;
            case INVALID -> toleratesErrors ? ifRejected(event, Prospect.UNREADABLE) : Prospect.STOP;
            case NOT_APPLIED -> ifRejected(event, Prospect.UNEXPLAINED);
            case IN_DOUBT -> Prospect.IN_DOUBT;
            case OVERWRITES -> Prospect.OVERWRITE;
            case STOPS_TASK -> Prospect.STOP;
            case UNPROTECTED -> Prospect.REPEAT;
        };
        counts.merge(prospect, 1L, Long::sum);
        examples.putIfAbsent(prospect, event);
    }

    private Prospect ifRejected(Event event, Prospect otherwise) {
        return queue.of(event.raw()).isPresent() ? Prospect.TRIED_AGAIN : otherwise;
    }

    Verdict verdict() {
        return counts.keySet().stream()
                .map(prospect -> prospect.verdict)
                .max(Comparator.naturalOrder())
                .orElse(Verdict.SAFE);
    }

    List<Row> rows() {
        return counts.keySet().stream()
                .map(prospect -> new Row()
                        .cell("records", counts.get(prospect))
                        .cell("verdict", prospect.verdict)
                        .cell("first", examples.get(prospect).place())
                        .cell("would", prospect.text)
                        .below("why", examples.get(prospect).evidence().reason()))
                .toList();
    }
}
