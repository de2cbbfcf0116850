package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.verify.Tally.Standing;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.OnDemandConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Compares a copy with its source while both are written. A difference counts only if the copy's row hasn't changed although Debezium and
 * the sink have passed the moment at which it was seen.
 */
final class RowCheck {
    /** The differences that are held in memory until they are looked at again. */
    private static final int MOST_SUSPECTS = 100_000;

    private static final int ROUNDS = 3;

    /** How often the rows that keep changing are sampled, to see the copy take one of the source's states. */
    private static final int SAMPLES = 30;

    /** Changes with each write of a row in PostgreSQL, even one that brings back earlier values. */
    private static final SqlTable.Column WRITE = new SqlTable.Column("xmin", ValueKind.OTHER, "xid");

    private enum Result {
        EQUAL(Standing.CORRECT),
        CHANGING(Standing.UNCHECKABLE),
        MISSING(Standing.WRONG),
        EXTRA(Standing.WRONG),
        DIFFERENT(Standing.WRONG),
        CANNOT_KNOW(Standing.DOUBTFUL);

        private final Standing standing;

        Result(Standing standing) {
            this.standing = standing;
        }

        Tally.Outcome outcome() {
            return new Tally.Outcome(standing, this, Texts.word(this));
        }
    }

    /** Both sides of one key; either may be absent. */
    private record Sighting(List<String> key, SqlTable.TableRow source, Copy.CopiedRow copy, List<String> differing) {
        Result result() {
            if (source == null || copy == null) {
                return source != null ? Result.MISSING : copy != null ? Result.EXTRA : Result.EQUAL;
            }
            return differing.isEmpty() ? Result.EQUAL : Result.DIFFERENT;
        }
    }

    /** The hashes of both sides at the last look, and whether the copy has changed since the first. */
    private record Suspect(int source, int copy, boolean copyChanged) {
        Suspect(Sighting seen, boolean copyChanged) {
            this(Objects.hashCode(seen.source()), Objects.hashCode(seen.copy()), copyChanged);
        }
    }

    private final Verification run;
    private final FollowedTable followed;
    private final Tally tally;
    private final SqlTable source;
    private final List<SqlTable.Column> key;
    private final Copy copy;
    private final ChangeLog log;
    private final Map<SqlTable.Column, ValueKind> compared = new LinkedHashMap<>();
    private final Map<List<String>, Suspect> suspects = new LinkedHashMap<>();
    private Optional<String> lagging = Optional.empty();

    private RowCheck(Verification run, FollowedTable followed, OnDemandConnection database, Tally tally) {
        this.run = run;
        this.followed = followed;
        this.tally = tally;
        this.source = new SqlTable(database, followed.source());
        this.key = source.primaryKey();
        if (key.isEmpty()) {
            throw FollowedTable.refusal(source + " has no primary key");
        }
        this.copy = followed.sink()
                .inspector()
                .cluster()
                .<Copy>map(cluster -> new IndexCopy(followed, cluster, key))
                .orElseGet(() -> new TableCopy(followed, key));
        this.log = new ChangeLog(run, followed.debezium(), database);
    }

    /** @param keys the keys of records, with commas between their values. Without them, or if they can't be looked up, all rows are compared */
    static void run(Verification run, FollowedTable followed, Optional<Set<String>> keys, Tally tally) {
        try (OnDemandConnection database = new OnDemandConnection(followed.login())) {
            RowCheck check = new RowCheck(run, followed, database, tally);
            try (check.copy) {
                check.chooseColumns();
                keys.flatMap(check::parsed).ifPresentOrElse(check::compareOnly, check::compareAll);
                check.settle();
            }
        }
    }

    private void chooseColumns() {
        source.columns().stream()
                .filter(column -> !key.contains(column))
                .forEach(column -> copy.comparison(column)
                        .filter(kind -> followed.carries(column) && followed.sendsAsItIs(column))
                        .ifPresentOrElse(
                                kind -> compared.put(column, kind),
                                () -> tally.leaveOut("the column " + column.name())));
        if (!copy.followsDeletes()) {
            tally.leaveOut("extra rows, as the sink doesn't delete");
        }
    }

    private Optional<List<List<String>>> parsed(Set<String> texts) {
        List<List<String>> keys = texts.stream()
                .map(text -> List.of(key.size() == 1 ? new String[] {text} : text.split(",", -1)))
                .toList();
        return Optional.of(keys)
                .filter(all -> all.stream().allMatch(each -> SqlTable.fits(key, each))
                        && key.stream().allMatch(column -> column.kind().isSentAsItsText()));
    }

    private List<SqlTable.Column> sourceColumns() {
        boolean postgres = followed.source().syntax() == IdentifierSyntax.POSTGRES;
        return Stream.concat(compared.keySet().stream(), Stream.of(WRITE).filter(column -> postgres))
                .toList();
    }

    private void compareOnly(List<List<String>> keys) {
        tally.leaveOut("rows without a record in the period, which --rows compares");
        look(keys, this::firstLook);
    }

    private void compareAll() {
        source.pages(key, sourceColumns(), Optional.empty(), SqlTable.PAGE, page -> {
            Map<List<String>, SqlTable.TableRow> rows = new LinkedHashMap<>();
            page.forEach(row -> rows.put(row.key(), row));
            beside(rows.keySet(), rows).forEach(this::firstLook);
            afterPage("Comparing " + source, tally.total() + suspects.size(), page.size());
        });
        if (copy.followsDeletes()) {
            AtomicLong done = new AtomicLong();
            copy.keys(page -> {
                Set<List<String>> present = source.find(key, List.of(), page).keySet();
                look(page.stream().filter(each -> !present.contains(each)).toList(), sighting -> {
                    if (sighting.result() == Result.EXTRA) {
                        firstLook(sighting);
                    }
                });
                afterPage("Looking for extra rows in " + copy, done.addAndGet(page.size()), page.size());
            });
        }
    }

    private void afterPage(String activity, long done, int rows) {
        run.rate.take(rows);
        run.report.progress(activity, done, Long.MAX_VALUE);
        if (suspects.size() >= MOST_SUSPECTS) {
            settle();
        }
    }

    private void firstLook(Sighting seen) {
        if (seen.result() == Result.EQUAL) {
            tally.add(Result.EQUAL.outcome(), 1);
        } else if (seen.result() != Result.EXTRA || copy.followsDeletes()) {
            suspects.put(seen.key(), new Suspect(seen, false));
        }
    }

    private void settle() {
        for (int round = 1; round <= ROUNDS && !suspects.isEmpty(); round++) {
            lagging = lagging.or(this::awaitPipeline);
            boolean last = round == ROUNDS;
            look(List.copyOf(suspects.keySet()), seen -> decide(seen, last));
        }
        sampleChanging();
        tally.add(Result.CHANGING.outcome(), suspects.size());
        suspects.clear();
    }

    /** A difference is a fault if both sides have stood still for a round, or the copy has for all rounds while the source went on. */
    private void decide(Sighting seen, boolean lastRound) {
        Suspect before = suspects.remove(seen.key());
        boolean copyStands = before.copy() == Objects.hashCode(seen.copy());
        if (seen.result() == Result.EQUAL) {
            tally.add(Result.EQUAL.outcome(), seen.source() == null ? 0 : 1);
        } else if (lagging.isPresent()) {
            tally.add(Result.CANNOT_KNOW.outcome(), 1, () -> example(seen));
        } else if (copyStands
                && (before.source() == Objects.hashCode(seen.source()) || (lastRound && !before.copyChanged()))) {
            tally.add(seen.result().outcome(), 1, () -> example(seen));
        } else {
            suspects.put(seen.key(), new Suspect(seen, before.copyChanged() || !copyStands));
        }
    }

    /** The copy of a row that never stands still is always a little behind. It is right if it shows a state that the source just had. */
    private void sampleChanging() {
        Map<List<String>, List<SqlTable.TableRow>> states = new HashMap<>();
        for (int sample = 0; sample < SAMPLES && !suspects.isEmpty(); sample++) {
            look(suspects.keySet().stream().limit(SqlTable.PAGE).toList(), seen -> {
                List<SqlTable.TableRow> recent = states.computeIfAbsent(seen.key(), absent -> new ArrayList<>());
                recent.add(seen.source());
                if (recent.stream()
                        .anyMatch(row -> sighting(seen.key(), row, seen.copy()).result() == Result.EQUAL)) {
                    suspects.remove(seen.key());
                    tally.add(Result.EQUAL.outcome(), 1);
                }
            });
            Polling.pause(Polling.PAUSE);
        }
    }

    /** The connector that hasn't passed this moment in time, if one hasn't. */
    private Optional<String> awaitPipeline() {
        List<String> topic = List.of(followed.topic());
        if (!log.awaitPassing(topic, () -> true)) {
            return Optional.of(followed.debezium().name());
        }
        Sink sink = followed.sink();
        List<OffsetRange> published = run.cluster.reader(false).ranges(topic);
        Instant deadline = ChangeLog.deadline(sink.worker());
        while (!hasRead(sink, published)) {
            if (!run.mayRun(sink.connector()) || Instant.now().isAfter(deadline)) {
                return Optional.of(sink.name());
            }
            run.report.progress("Waiting for " + sink.name() + " to catch up", 0, 1);
            Polling.pause(ChangeLog.LOOK_EVERY);
        }
        return Optional.empty();
    }

    private static boolean hasRead(Sink sink, List<OffsetRange> published) {
        Map<TopicPartition, OffsetAndMetadata> commits = sink.commits();
        Map<TopicPartition, Long> readable =
                sink.ranges().stream().collect(Collectors.toMap(OffsetRange::partition, OffsetRange::until));
        return published.stream().allMatch(range -> readable.getOrDefault(range.partition(), 0L) >= range.until())
                && sink.reader()
                        .firstOfEach(published.stream()
                                .map(range -> commits.containsKey(range.partition())
                                        ? range.notBefore(
                                                commits.get(range.partition()).offset())
                                        : range)
                                .toList())
                        .isEmpty();
    }

    private void look(List<List<String>> keys, Consumer<Sighting> action) {
        for (int from = 0; from < keys.size(); from += SqlTable.PAGE) {
            List<List<String>> page = keys.subList(from, Math.min(keys.size(), from + SqlTable.PAGE));
            run.rate.take(page.size());
            beside(page, source.find(key, sourceColumns(), page)).forEach(action);
        }
    }

    private List<Sighting> beside(Collection<List<String>> keys, Map<List<String>, SqlTable.TableRow> rows) {
        Map<List<String>, Copy.CopiedRow> copies = copy.find(List.copyOf(compared.keySet()), keys);
        return keys.stream()
                .map(each -> sighting(each, rows.get(each), copies.get(each)))
                .toList();
    }

    private Sighting sighting(List<String> rowKey, SqlTable.TableRow row, Copy.CopiedRow copied) {
        List<String> differing = new ArrayList<>();
        if (row != null && copied != null) {
            compared.forEach((column, kind) -> {
                if (!kind.same(row.values().get(column.name()), copied.values().get(column.name()))) {
                    differing.add(column.name());
                }
            });
        }
        return new Sighting(rowKey, row, copied, differing);
    }

    /** That the source lacks a row doesn't show that it was deleted there, so deleting it from the copy is left to somebody who knows. */
    private Tally.Example example(Sighting found) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("key", String.join(", ", found.key()));
        found.differing().forEach(name -> {
            values.put("source." + name, found.source().values().get(name));
            values.put("copy." + name, found.copy().values().get(name));
        });
        String why = switch (found.result()) {
            case MISSING -> "only the source has it";
            case EXTRA -> "only the copy has it";
            default -> "it differs in " + String.join(", ", found.differing());
        };
        boolean extra = found.result() == Result.EXTRA;
        String precaution = extra
                ? "find out whether the source has deleted it, or something else writes " + copy
                        + " too; --values shows its key"
                : "make sure that every reader of the topics of " + followed.debezium() + " can take all rows again";
        String remedy = extra ? "only if the source has deleted it, delete it from " + copy : followed.snapshotAdvice();
        String lacking = found.differing().stream().filter(copy::lacks).collect(Collectors.joining(", "));
        if (!lacking.isEmpty()) {
            why = "the copy lacks the column " + lacking + "; " + why;
            precaution = "add " + lacking + " to " + copy + " with the source's default, and run verify again."
                    + " Go on only if rows still differ, and then " + precaution;
        }
        return new Tally.Example(
                copy.toString(),
                Optional.empty(),
                why + lagging.map(name -> ", but " + name + " hasn't caught up").orElse(""),
                Optional.of(precaution).filter(text -> lagging.isEmpty()),
                lagging.map(name -> "effectively-once status " + name).orElse(remedy),
                values);
    }
}
