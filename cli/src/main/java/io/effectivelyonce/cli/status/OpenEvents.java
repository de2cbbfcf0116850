package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.evidence.RecordEvidence;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.config.OptionText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;

/** The events that a sink has passed, and that wait for a person: open dead letters, skipped records, and requests in doubt. */
final class OpenEvents {
    /** More would take longer than {@code status} may. */
    private static final int MOST_DEAD_LETTERS = 5_000;

    private static final String DELIVERY_TABLE = "delivery.connection.url";

    private final Sink sink;
    private final Servers servers;
    private final List<Notice> notices = new ArrayList<>();
    private final long queued;
    private final Optional<Long> deadLetters;
    private final Optional<Long> inDoubt;
    private boolean unanswered;

    OpenEvents(Sink sink, Servers servers) {
        this.sink = sink;
        this.servers = servers;
        this.queued = DeadLetterQueue.ranges(sink).stream()
                .mapToLong(OffsetRange::size)
                .sum();
        this.deadLetters = countDeadLetters();
        if (DecisionTopic.read(sink).all().stream().anyMatch(decision -> decision.kind() == Decision.Kind.SKIPPED)) {
            count(
                    Notice.Kind.SKIPPED,
                    "skipped records that are not settled",
                    "verify",
                    () -> new SinkEvidence(sink).openSkips(sink.reader()).size());
        }
        this.inDoubt =
                OptionText.text(sink.connector().config(), DELIVERY_TABLE).isEmpty()
                        ? Optional.of(0L)
                        : count(Notice.Kind.UNKNOWN, "requests in doubt", "unknown list", this::requestsInDoubt);
    }

    private Optional<Long> countDeadLetters() {
        if (queued > MOST_DEAD_LETTERS) {
            notices.add(new Notice(
                    Notice.Kind.REJECTED,
                    queued + " dead letters are too many to check here; see: effectively-once dead-letters list "
                            + sink.name() + ". If none is open, delete the queue and create it again",
                    true));
            return Optional.empty();
        }
        return queued == 0
                ? Optional.of(0L)
                : count(Notice.Kind.REJECTED, "open dead letters", "dead-letters list", this::openDeadLetters);
    }

    private long openDeadLetters() {
        SinkEvidence evidence = new SinkEvidence(sink, original -> true);
        evidence.decisions().readError().ifPresent(why -> {
            throw new CommandException(why);
        });
        return evidence.deadLetters().stream().filter(RecordEvidence::isOpen).count()
                + evidence.queue().withoutHeaders();
    }

    private long requestsInDoubt() {
        return sink.inspector()
                .requestsInDoubt()
                .map(requests -> requests.list().size())
                .orElse(0);
    }

    private Optional<Long> count(Notice.Kind kind, String what, String command, LongSupplier counting) {
        String problem;
        try {
            // asked first, because the sink's own client would wait much longer
            Optional<String> away = servers.unreachable(DELIVERY_TABLE).or(() -> servers.unreachable("connection.url"));
            if (away.isEmpty()) {
                long count = counting.getAsLong();
                if (count > 0) {
                    notices.add(new Notice(
                            kind,
                            what + ": " + count + "; see: effectively-once " + command + " " + sink.name(),
                            true));
                }
                return Optional.of(count);
            }
            problem = away.get() + " can't be reached from this machine";
        } catch (CommandException | KafkaException e) {
            problem = Texts.messageOf(e);
        }
        unanswered = true;
        notices.add(new Notice(kind, what + " can't be counted: " + problem, true));
        return Optional.empty();
    }

    /** Empty if they couldn't be counted. */
    Optional<Long> deadLetters() {
        return deadLetters;
    }

    Optional<Long> inDoubt() {
        return inDoubt;
    }

    /** Whether the queue has letters, all of which were sent again or dismissed. */
    boolean areSettled() {
        return queued > 0 && deadLetters.equals(Optional.of(0L));
    }

    /** Whether a server that had to be asked gave no answer. */
    boolean isUnanswered() {
        return unanswered;
    }

    List<Notice> notices() {
        return notices;
    }
}
