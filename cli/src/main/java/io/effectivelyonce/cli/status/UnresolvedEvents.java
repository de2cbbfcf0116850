package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.DecisionTopic;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.evidence.DeadLetterEvidence;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.core.PrintedCommand;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;

/**
 * Counts a sink's events that need an operator: open dead letters, skipped records, and requests or emails whose result
 * is in doubt.
 */
final class UnresolvedEvents {
    /** Connectors are checked in parallel, but queues of more than this many take turns, to share the memory. */
    private static final int LONG_QUEUE = 5_000;

    private static final Object TURN_OF_LONG_QUEUE = new Object();

    private static final String DELIVERY_URL = "delivery.connection.url";

    /** The number of dead letters in the DLQ, open or not. */
    final long queued;
    /** True if all dead letters of the DLQ were sent again or dismissed, or if the DLQ is new. */
    final boolean areDeadLettersClosed;
    /** True if a count is missing because a server could not be queried. */
    boolean countFailed;

    private final Sink sink;
    private final ConnectorServers servers;
    private final ConnectorStatus status;

    /** Adds the counts to the connector's status, as notices and gauges. */
    UnresolvedEvents(Sink sink, ConnectorServers servers, ConnectorStatus status) {
        this.sink = sink;
        this.servers = servers;
        this.status = status;
        List<OffsetRange> queue = DeadLetterQueue.ranges(sink);
        this.queued = queue.stream().mapToLong(OffsetRange::size).sum();
        Optional<Long> deadLetters = queued == 0 ? Optional.of(0L) : countDeadLettersInTurn();
        deadLetters.ifPresent(count -> status.gauges.put(ConnectorStatus.Gauge.OPEN_DEAD_LETTERS, count));
        // Operators are advised to create the DLQ again once they have closed its dead letters.
        boolean isNew = !queue.isEmpty() && queue.stream().allMatch(range -> range.until() == 0);
        this.areDeadLettersClosed = isNew || (queued > 0 && deadLetters.equals(Optional.of(0L)));
        Decisions decisions = DecisionTopic.read(sink);
        decisions.uncheckedSkips().ifPresent(what -> status.addNonUrgent(Notice.Kind.NOT_CHECKED, what));
        if (decisions.all().stream().anyMatch(decision -> decision.kind() == Decision.Kind.SKIPPED)) {
            LongSupplier skips =
                    () -> new SinkEvidence(sink).pendingSkips(sink.reader()).size();
            count(Notice.Kind.SKIPPED, "skipped records without a final outcome", "verify", skips);
        }
        Optional<Long> inDoubt = sink.settings().has(DELIVERY_URL) ? countRequestsInDoubt() : Optional.of(0L);
        inDoubt.ifPresent(count -> status.gauges.put(ConnectorStatus.Gauge.REQUESTS_IN_DOUBT, count));
    }

    private Optional<Long> countRequestsInDoubt() {
        if (sink.cluster().usesOperatorCredentials() && CommandException.fails(sink::inspector)) {
            status.addUnchecked("its " + sink.deliveryKind().pluralInDoubt());
            return Optional.empty();
        }
        return count(Notice.Kind.UNKNOWN, sink.deliveryKind().pluralInDoubt(), "unknown list", this::requestsInDoubt);
    }

    private Optional<Long> countDeadLettersInTurn() {
        if (queued <= LONG_QUEUE) {
            return countDeadLetters();
        }
        synchronized (TURN_OF_LONG_QUEUE) {
            return countDeadLetters();
        }
    }

    private Optional<Long> countDeadLetters() {
        if (hasOnlyKafka()) {
            String what = "dead letters that the CLI has neither redriven nor dismissed";
            return count(Notice.Kind.REJECTED, what, "dead-letters list", this::undecidedDeadLetters);
        }
        return count(Notice.Kind.REJECTED, "open dead letters", "dead-letters list", this::openDeadLetters);
    }

    /** Returns whether the CLI has the operator's Kafka credentials, but not the sink's secrets or converters. */
    private boolean hasOnlyKafka() {
        return sink.cluster().usesOperatorCredentials() && CommandException.fails(sink::records);
    }

    /** Counts without the target, which alone would show that a replay has applied a dead letter's record since. */
    private long undecidedDeadLetters() {
        SinkEvidence evidence = readDeadLetters();
        return evidence.queue().wantedFingerprints().stream()
                        .filter(fingerprint -> !evidence.decisions().closes(fingerprint, evidence.queue()))
                        .count()
                + evidence.queue().withoutHeaders();
    }

    private SinkEvidence readDeadLetters() {
        SinkEvidence evidence = new SinkEvidence(sink, original -> true);
        evidence.decisions().readError().ifPresent(why -> {
            throw new CommandException(why);
        });
        return evidence;
    }

    private long openDeadLetters() {
        SinkEvidence evidence = readDeadLetters();
        AtomicLong open = new AtomicLong(evidence.queue().withoutHeaders());
        new DeadLetterEvidence(evidence, sink.reader()).assess(each -> open.addAndGet(each.isOpen() ? 1 : 0));
        return open.get();
    }

    private long requestsInDoubt() {
        return sink.inspector()
                .requestsInDoubt()
                .map(requests -> requests.list().size())
                .orElse(0);
    }

    /**
     * Counts one kind of event, and adds an urgent notice if there are any, or if they can't be counted. Returns empty
     * in the latter case.
     *
     * @param command the subcommand that lists these events
     */
    private Optional<Long> count(Notice.Kind kind, String what, String command, LongSupplier counting) {
        try {
            // The ports are probed first, because the sink's own client would wait much longer for a dead server.
            Optional<String> server = servers.unreachable(DELIVERY_URL, "connection.url");
            if (server.isPresent() && !hasOnlyKafka()) {
                throw new CommandException(server.get() + " can't be reached from this machine");
            }
            long count = counting.getAsLong();
            if (count > 0) {
                status.addUrgent(kind, what + ": " + count + "; see: " + PrintedCommand.of(command, sink.name()));
            }
            return Optional.of(count);
        } catch (CommandException | KafkaException e) {
            countFailed = true;
            status.addUrgent(kind, what + " can't be counted: " + Texts.messageOf(e));
            return Optional.empty();
        }
    }
}
