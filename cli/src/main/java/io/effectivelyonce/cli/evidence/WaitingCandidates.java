package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.evidence.LaterRecord.Order;
import io.effectivelyonce.cli.evidence.LaterRecordRule.Rank;
import io.effectivelyonce.cli.evidence.LaterRecordRule.Standing;
import io.effectivelyonce.sink.inspect.WriteSet;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * The candidates that wait for a later record while one partition is read.
 *
 * <p>The running time is linear in the number of records, even if they all share one name. Later records of the same
 * {@link Standing} get the same answer from the rule, so each standing has its own queue, from which a candidate is
 * removed once it has an answer. The queues are sorted by {@link Rank}, so a record isn't compared with the candidates
 * that follow it.
 */
final class WaitingCandidates {
    private record Waiting(Candidate candidate, Rank rank) {}

    /** The candidates of one name. A queue for a standing begins as a copy of the unfinished ones. */
    private static final class Queues {
        final Queue<Waiting> unfinished = new ArrayDeque<>(1);
        final Map<Standing, Queue<Waiting>> byStanding = new HashMap<>();
    }

    private final LaterRecordRule rule;
    private final TopicPartition partition;
    private final Map<Object, Queues> byName = new HashMap<>();

    WaitingCandidates(LaterRecordRule rule, TopicPartition partition, List<Candidate> candidates) {
        this.rule = rule;
        this.partition = partition;
        List<Waiting> sorted = candidates.stream()
                .map(candidate -> new Waiting(candidate, rule.rankIn(partition, candidate)))
                .sorted(Comparator.comparing(Waiting::rank))
                .toList();
        for (Waiting each : sorted) {
            for (Object name : each.candidate().query.names()) {
                byName.computeIfAbsent(name, absent -> new Queues()).unfinished.add(each);
            }
        }
    }

    boolean isEmpty() {
        return byName.isEmpty();
    }

    boolean waitFor(Object name) {
        return byName.containsKey(name);
    }

    boolean waitForAnyKeyAt(long offset) {
        return waitFor(Candidate.ANY_KEY)
                && byName.get(Candidate.ANY_KEY).unfinished.element().rank().offset() <= offset;
    }

    /** Records the other record, which has these names, as the later one of each candidate for which it counts. */
    void offer(Assessment other, WriteSet writes, Set<Object> names) {
        List<Object> sought = names.stream().filter(this::waitFor).toList();
        if (sought.isEmpty()) {
            return;
        }
        Standing standing = rule.standingOf(other, writes);
        if (standing.staysWithoutEffect()) {
            return;
        }
        for (Object name : sought) {
            Queues queues = byName.get(name);
            offerTo(
                    queues.byStanding.computeIfAbsent(standing, absent -> new ArrayDeque<>(queues.unfinished)),
                    other,
                    writes,
                    standing);
            while (!queues.unfinished.isEmpty()
                    && queues.unfinished.element().candidate().isFinishedIn(partition)) {
                queues.unfinished.remove();
            }
            if (queues.unfinished.isEmpty()) {
                byName.remove(name);
            }
        }
    }

    private void offerTo(Queue<Waiting> queue, Assessment other, WriteSet writes, Standing standing) {
        Rank rank = Rank.of(other, writes);
        boolean unread = standing.state() == RecordState.NOT_READ_YET;
        for (Iterator<Waiting> waiting = queue.iterator(); waiting.hasNext(); ) {
            Waiting next = waiting.next();
            if (next.rank().compareTo(rank) > 0) {
                return;
            }
            Candidate candidate = next.candidate();
            Order order = rule.order(candidate, other, writes);
            if (order == Order.NOT_LATER) {
                continue;
            }
            boolean isOvertaken = rule.isOvertaken(candidate, other, standing, order);
            if (isOvertaken) {
                candidate.recordAsLater(new LaterRecord(Optional.of(other.position()), order, unread));
            }
            boolean namesNextToo = isOvertaken && order == Order.LATER && !unread && candidate.namesMore();
            if (!namesNextToo) {
                waiting.remove();
            }
        }
    }
}
