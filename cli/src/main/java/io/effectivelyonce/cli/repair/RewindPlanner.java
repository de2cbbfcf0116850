package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.evidence.KeySequences;
import io.effectivelyonce.cli.evidence.ReplayPlan;
import io.effectivelyonce.cli.evidence.ReplayPlanner;
import io.effectivelyonce.cli.evidence.ReplayRanges;
import io.effectivelyonce.cli.evidence.RiskFlag;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.core.PrintedCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Plans {@code replay --from}: checks whether a sink can reread its topics from a timestamp, and moves its offsets
 * back.
 */
public final class RewindPlanner {
    private final RepairRequest request;
    private final Sink sink;
    private final String connector;
    private final SinkEvidence evidence;
    private final Instant from;

    /**
     * The result of checking the records that the sink would read.
     *
     * @param outdated a decision {@code REPLAYED} for each record whose dead letter or earlier decision the replay
     *     outdates
     */
    private record Reading(ReplayPlan plan, List<Decision> outdated, long oldestTimestamp) {}

    public RewindPlanner(RepairRequest request, Instant from) {
        this.request = request;
        this.sink = request.sink();
        this.connector = request.connector();
        this.evidence = new SinkEvidence(sink);
        this.from = from;
    }

    public Plan plan() {
        ReplayRanges ranges =
                ReplayRanges.of(evidence.offsets(), sink.ranges(), sink.reader().ranges(sink.topics(), from));
        List<OffsetRange> moved = ranges.moved();
        // A connector that stands still is resumed, and then also reads all that it hasn't read yet.
        List<OffsetRange> read = sink.connector().isStandingStill() ? ranges.toTheEnd() : moved;
        Reading reading = plan(
                new ReplayPlanner(evidence, read, new KeySequences(evidence, sink.reader()).overtakenByReplay(read)));
        List<Section> sections = new ArrayList<>(List.of(reading.plan()::print));
        editsSince(reading.oldestTimestamp()).ifPresent(sections::add);
        sections.addAll(describeOffsets(moved, evidence.offsets()));
        sections.addAll(lostCommits(moved));
        if (!request.author().note().isEmpty() && reading.outdated().isEmpty()) {
            sections.add(Section.warning(
                    "--note is ignored, because a replay stores a decision only for a record that has a dead letter"
                            + " or an earlier decision"));
        }
        Step move = new Step.Replan(failed -> planMove(moved, reading.outdated()));
        Step change = moved.isEmpty()
                ? new Step.Store(reading.outdated())
                : new Step.Stop(List.of(), /* mayResume= */ true, List.of(new Step.StoreLosses(), move));
        Step resume = new Step.Resume(
                "Resumed. Follow it with: " + PrintedCommand.of("status", connector),
                connector + " stays paused, and reads from there when you resume it.");
        Plan.Refusal risk = Plan.Refusal.unless(
                reading.plan().neededFlag(), "nothing was changed; " + adviceIfUnsafe(moved, reading.plan()));
        return Plan.of(List.of(risk), describe(moved, sink.connector().is("PAUSED")), List.of(change, resume))
                .after(sections);
    }

    private Reading plan(ReplayPlanner planner) {
        List<Decision> outdated = new ArrayList<>();
        LongSummaryStatistics timestamps = new LongSummaryStatistics();
        ReplayPlan plan = planner.plan(/* isLeftOpen= */ each -> false, each -> {
            timestamps.accept(each.raw().timestamp());
            if (each.isOutdatedByReplay()) {
                outdated.add(
                        request.intend(Decision.Kind.REPLAYED, each.evidence()).done());
            }
        });
        return new Reading(plan, outdated, timestamps.getMin());
    }

    /**
     * Returns the harmful edits of the configuration since the oldest record. Most principals can't read the config
     * topic, so this warns of that only if versions are the sink's sole protection.
     */
    private Optional<Section> editsSince(long oldestTimestamp) {
        Optional<List<String>> edits = evidence.editsSince(oldestTimestamp);
        if (edits.isEmpty()
                && !sink.writesIndex()
                && sink.traits().idTable().isEmpty()
                && sink.traits().hasVersions()) {
            return Optional.of(Section.warning(
                    "the workers' config topic can't be read, so the verdict assumes that version.from hasn't"
                            + " changed since --from; check that yourself, or rerun with the properties and"
                            + " credentials of a distributed worker"));
        }
        return edits.map(lines -> report -> report.lines("changed", lines));
    }

    /** The move replaces the offset in the database, after which no task would notice that a restore has lowered it. */
    private List<Section> lostCommits(List<OffsetRange> moved) {
        List<TopicPartition> partitions =
                moved.stream().map(OffsetRange::partition).toList();
        Map<TopicPartition, Long> stored = moved.isEmpty()
                ? Map.of()
                : sink.check("the stored offsets", () -> sink.inspector().storedOffsets(partitions), Map.of());
        return moved.stream()
                .filter(range -> stored.getOrDefault(range.partition(), range.from()) < range.from())
                .map(range -> Section.warning("the database has only reached "
                        + new RecordPosition(range.partition(), stored.get(range.partition()))
                        + ", and the replay begins at offset " + range.from() + ". If the database was restored,"
                        + " choose an earlier --from, or the records in between stay lost"))
                .toList();
    }

    private String adviceIfUnsafe(List<OffsetRange> moved, ReplayPlan plan) {
        // With write.method=create, a replay from the beginning would index what precedes a rollover a second time.
        if (sink.inspector().cluster().isPresent() && !sink.settings().is("write.method", "create")) {
            return from.equals(Instant.EPOCH)
                    ? flagIfHarmless(plan)
                    : "to repair a restored index, replay --from beginning, because a later start can leave writes lost and"
                            + " bring deleted documents back. Only if you accept the above, add "
                            + plan.neededFlag().option();
        }
        // A replay moves offsets only backwards, so a later start changes nothing if none is moved.
        return (moved.isEmpty() ? "" : "choose a later --from, or, ") + flagIfHarmless(plan);
    }

    private static String flagIfHarmless(ReplayPlan plan) {
        return "only if you have checked that the above does no harm, add "
                + plan.neededFlag().option();
    }

    private List<Section> describeOffsets(List<OffsetRange> moved, SinkOffsets offsets) {
        List<ReportRow> rows = moved.stream()
                .map(range -> new ReportRow()
                        .cell("partition", range.partition())
                        .cell("committed", offsets.committed().get(range.partition()))
                        .cell("new", range.from()))
                .toList();
        List<Section> sections = new ArrayList<>();
        if (!rows.isEmpty()) {
            sections.add(report ->
                    report.caption("The sink's committed offsets, and the new ones from which it would read:"));
        }
        sections.add(Section.summary("offsets", rows));
        removedStart(moved).ifPresent(sections::add);
        if (sink.connector().isStandingStill() && offsets.committed().isEmpty() && moved.isEmpty()) {
            sections.add(Section.message(
                    connector + " has no committed offsets: it is new, or they have expired. It starts at "
                            + offsets.reset() + " (auto.offset.reset), regardless of --from."));
        }
        return sections;
    }

    /** Says so if a partition is replayed from its first remaining record, because Kafka has removed earlier ones. */
    private Optional<Section> removedStart(List<OffsetRange> moved) {
        List<OffsetRange> all = sink.ranges();
        return moved.stream()
                .filter(range -> from.isAfter(Instant.EPOCH)
                        && range.from() > 0
                        && all.stream().anyMatch(whole -> whole.first().equals(range.first())))
                .flatMap(range -> sink.reader().firstOfEach(List.of(range)).stream())
                .max(Comparator.comparingLong(ConsumerRecord::timestamp))
                .map(first -> Section.message("Kafka has removed the records before " + RecordPosition.of(first)
                        + " of " + Instant.ofEpochMilli(first.timestamp())
                        + ", so the replay begins later than --from."));
    }

    private String describe(List<OffsetRange> moved, boolean paused) {
        if (moved.isEmpty()) {
            return (paused ? "leave " + connector + " paused" : "only resume " + connector) + ", and move no offset";
        }
        return "stop " + connector + ", move its offsets back, and " + (paused ? "pause it again" : "resume it");
    }

    /**
     * Checks the records that the tasks have committed since the first check, because the replay reads those again too.
     */
    private Plan planMove(List<OffsetRange> moved, List<Decision> outdated) {
        Map<TopicPartition, Long> committed = sink.offsets().committed();
        List<OffsetRange> later = moved.stream()
                .map(range -> new OffsetRange(
                        range.partition(), range.until(), committed.getOrDefault(range.partition(), 0L)))
                .filter(range -> range.size() > 0)
                .toList();
        Reading reading = plan(new ReplayPlanner(later.isEmpty() ? evidence : new SinkEvidence(sink), later));
        RiskFlag needed = reading.plan().neededFlag();
        String refusal = "the offsets were not moved, because of what " + connector + " has read since the check; "
                + flagIfHarmless(reading.plan());
        List<Step> steps = List.of(
                new Step.Store(outdated),
                new Step.Store(reading.outdated()),
                new Step.MoveOffsets(moved.stream().map(OffsetRange::first).toList()));
        Plan plan = Plan.of(List.of(Plan.Refusal.unless(needed, refusal)), "", steps);
        return request.accepted().includes(needed) ? plan : plan.after(List.of(reading.plan()::print));
    }
}
