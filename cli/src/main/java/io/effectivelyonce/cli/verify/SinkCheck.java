package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.evidence.Assessment;
import io.effectivelyonce.cli.evidence.Assessor;
import io.effectivelyonce.cli.evidence.State;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.kafka.Retention;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.status.RemovedRecords;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Accounts for the records of a sink's topics. What became of each is the {@link Assessor}'s answer. */
final class SinkCheck {
    private final Verification run;
    private final Sink sink;
    private final Account account;
    private long firstMissing = Long.MAX_VALUE;
    private long missing;

    SinkCheck(Verification run, Sink sink, Account account) {
        this.run = run;
        this.sink = sink;
        this.account = account;
    }

    void run(Instant since) {
        List<OffsetRange> all = sink.reader().ranges(sink.topics());
        List<OffsetRange> chosen = sink.reader().ranges(sink.topics(), since);
        for (OffsetRange gap : new RemovedRecords(sink, all, sink.commits()).lost()) {
            account.add(Outcome.MISSING, gap.size(), () -> removed(gap));
        }
        reachesBack(all, chosen, since);
        if (chosen.stream().anyMatch(range -> range.size() > 0)) {
            Assessor.of(sink).read(chosen, this::count);
        }
        if (missing > Account.EXAMPLES) {
            account.note("For all that are missing, see: effectively-once replay " + sink.name() + " --from "
                    + Instant.ofEpochMilli(firstMissing).truncatedTo(ChronoUnit.SECONDS));
        }
        if (missing > 0 && sink.inspector().cluster().isPresent()) {
            account.note(
                    "An index refuses a deleted document for the time of its index.gc_deletes: wait that long, or lower it meanwhile");
        }
        if (account.count(Outcome.CANNOT_KNOW) > 0
                && sink.option("version.from").equals("offset")) {
            account.note(
                    "To compare a followed table with its source: effectively-once verify " + sink.name() + " --rows");
        }
    }

    private Account.Example removed(OffsetRange gap) {
        return new Account.Example(
                new Place(gap.partition(), gap.from()) + " to " + (gap.until() - 1),
                Optional.empty(),
                "Kafka removed these offsets before the sink had finished them",
                "no command can repair this; publish the events again, then run: effectively-once acknowledge "
                        + sink.name(),
                Map.of());
    }

    /** A topic that has lost its beginning covers the range only if its retention does. */
    private void reachesBack(List<OffsetRange> all, List<OffsetRange> chosen, Instant since) {
        if (since.equals(Instant.EPOCH)) {
            return;
        }
        Map<TopicPartition, Long> starts =
                chosen.stream().collect(Collectors.toMap(OffsetRange::partition, OffsetRange::from));
        all.stream()
                .filter(range -> range.from() > 0 && starts.getOrDefault(range.partition(), 0L) <= range.from())
                .map(range -> range.partition().topic())
                .distinct()
                .filter(topic -> Retention.of(topic, sink.admin())
                        .filter(retention -> retention.reaches(since))
                        .isEmpty())
                .forEach(topic -> account.leaveOut(
                        "Kafka may have removed records of this range from " + topic + "; begin later with --since"));
    }

    private void count(Assessment record) {
        run.rate.take(1);
        Outcome outcome = outcome(record);
        if (outcome == Outcome.MISSING) {
            missing++;
            firstMissing = Math.min(firstMissing, record.event().raw().timestamp());
        }
        if (outcome.isAccountedFor() && outcome != Outcome.REJECTED && record.state() != State.FAILED) {
            account.add(outcome, 1);
        } else {
            account.add(outcome, 1, () -> example(record));
        }
    }

    private static Outcome outcome(Assessment record) {
        if (record.isMissing()) {
            return Outcome.MISSING;
        }
        return switch (record.state()) {
            case APPLIED -> Outcome.APPLIED;
            case DUPLICATE -> Outcome.DUPLICATE;
            case SUPERSEDED -> Outcome.SUPERSEDED;
            case FILTERED -> Outcome.FILTERED;
            case REJECTED -> Outcome.REJECTED;
            case DISMISSED -> Outcome.DISMISSED;
            case NOT_READ_YET, FAILED -> Outcome.WAITING;
            case NOT_APPLIED -> Outcome.MISSING;
            case UNKNOWN, CANNOT_KNOW -> Outcome.CANNOT_KNOW;
        };
    }

    private Account.Example example(Assessment record) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("key", Texts.of(record.event().raw().key()));
        values.put("value", Texts.of(record.event().raw().value()));
        return new Account.Example(
                record.place().toString(),
                record.id(),
                record.why(),
                record.precaution(sink.name()),
                record.remedy(sink.name()).orElse(""),
                values);
    }
}
