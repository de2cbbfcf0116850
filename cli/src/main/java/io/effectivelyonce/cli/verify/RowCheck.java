package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.OnDemandConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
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
 * Compares a copy with its source while both are written. A difference counts only if neither side of it has changed while Debezium and
 * the sink have passed the moment at which it was seen.
 */
final class RowCheck {
    /** The differences that are held in memory until they are looked at again. */
    private static final int MOST_SUSPECTS = 100_000;

    private static final int ROUNDS = 3;

    /** Changes with each write of a row in PostgreSQL, even one that brings back earlier values. */
    private static final SqlTable.Column WRITE = new SqlTable.Column("xmin", ValueKind.OTHER, "xid");

    /** Both sides of one key; either may be absent. */
    private record Sighting(List<String> key, SqlTable.TableRow source, Copy.CopiedRow copy, List<String> differing) {
        Outcome outcome() {
            if (source == null || copy == null) {
                return source != null ? Outcome.MISSING : copy != null ? Outcome.EXTRA : Outcome.EQUAL;
            }
            return differing.isEmpty() ? Outcome.EQUAL : Outcome.DIFFERENT;
        }

        long fingerprint() {
            return ((long) Objects.hashCode(source) << Integer.SIZE) ^ Objects.hashCode(copy);
        }
    }

    private final Verification run;
    private final FollowedTable followed;
    private final Account account;
    private final SqlTable source;
    private final List<SqlTable.Column> key;
    private final Copy copy;
    private final ChangeLog log;
    private final Map<SqlTable.Column, ValueKind> compared = new LinkedHashMap<>();
    private final Map<List<String>, Long> suspects = new LinkedHashMap<>();
    private Optional<String> lagging = Optional.empty();

    private RowCheck(Verification run, FollowedTable followed, OnDemandConnection database, Account account) {
        this.run = run;
        this.followed = followed;
        this.account = account;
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

    static void run(Verification run, FollowedTable followed, Account account) {
        try (OnDemandConnection database = new OnDemandConnection(followed.login())) {
            RowCheck check = new RowCheck(run, followed, database, account);
            try (check.copy) {
                check.chooseColumns();
                check.fromSource();
                check.fromCopy();
            }
        }
    }

    private void chooseColumns() {
        List<String> others = new ArrayList<>();
        source.columns().stream()
                .filter(column -> followed.carries(column) && !key.contains(column))
                .forEach(column -> copy.comparison(column)
                        .filter(kind -> followed.sendsAsItIs(column))
                        .ifPresentOrElse(
                                kind -> compared.put(column, kind),
                                () -> others.add(column.name() + " (" + column.type() + ")")));
        if (!others.isEmpty()) {
            account.note("Not compared: " + String.join(", ", others));
        }
    }

    private List<SqlTable.Column> sourceColumns() {
        boolean postgres = followed.source().syntax() == IdentifierSyntax.POSTGRES;
        return Stream.concat(compared.keySet().stream(), Stream.of(WRITE).filter(column -> postgres))
                .toList();
    }

    private void fromSource() {
        long size = source.size();
        source.pages(key, sourceColumns(), page -> {
            run.rate.take(page.size());
            Map<List<String>, SqlTable.TableRow> rows = new LinkedHashMap<>();
            page.forEach(row -> rows.put(row.key(), row));
            for (Sighting sighting : beside(rows.keySet(), rows)) {
                if (sighting.outcome() == Outcome.EQUAL) {
                    account.add(Outcome.EQUAL, 1);
                } else {
                    suspects.put(sighting.key(), sighting.fingerprint());
                }
            }
            long done = account.total() + suspects.size();
            run.report.progress("Comparing " + source, done, Math.max(size, done + 1));
            if (suspects.size() >= MOST_SUSPECTS) {
                settle();
            }
        });
    }

    private void fromCopy() {
        if (copy.followsDeletes()) {
            long size = account.total() + suspects.size();
            AtomicLong done = new AtomicLong();
            copy.keys(page -> {
                run.rate.take(page.size());
                Set<List<String>> present = source.find(key, List.of(), page).keySet();
                look(page.stream().filter(each -> !present.contains(each)).toList(), sighting -> {
                    if (sighting.outcome() == Outcome.EXTRA) {
                        suspects.put(sighting.key(), sighting.fingerprint());
                    }
                });
                run.report.progress("Looking for extra rows in " + copy, done.addAndGet(page.size()), size);
                if (suspects.size() >= MOST_SUSPECTS) {
                    settle();
                }
            });
        } else {
            account.note("The sink doesn't delete, so extra rows aren't looked for");
        }
        settle();
    }

    private void settle() {
        for (int round = 0; round < ROUNDS && !suspects.isEmpty(); round++) {
            lagging = lagging.or(this::awaitPipeline);
            look(List.copyOf(suspects.keySet()), this::decide);
        }
        account.add(Outcome.CHANGING, suspects.size());
        suspects.clear();
    }

    private void decide(Sighting now) {
        if (now.outcome() == Outcome.EQUAL) {
            account.add(Outcome.EQUAL, now.source() == null ? 0 : 1);
        } else if (lagging.isPresent()) {
            account.add(Outcome.CANNOT_KNOW, 1, () -> example(now));
        } else if (suspects.put(now.key(), now.fingerprint()) == now.fingerprint()) {
            account.add(now.outcome(), 1, () -> example(now));
        } else {
            return;
        }
        suspects.remove(now.key());
    }

    /** The connector that hasn't passed this moment in time, if one hasn't. */
    private Optional<String> awaitPipeline() {
        List<String> topic = List.of(followed.topic());
        if (!log.awaitPassing(topic, () -> true)) {
            return Optional.of(followed.debezium().name());
        }
        Sink sink = followed.sink();
        List<OffsetRange> published = ChangeLog.reader(run.cluster, false).ranges(topic);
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
        Map<TopicPartition, Long> readable = sink.reader().ranges(sink.topics()).stream()
                .collect(Collectors.toMap(OffsetRange::partition, OffsetRange::until));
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
                .map(each -> new Sighting(
                        each, rows.get(each), copies.get(each), differing(rows.get(each), copies.get(each))))
                .toList();
    }

    private List<String> differing(SqlTable.TableRow row, Copy.CopiedRow copied) {
        List<String> names = new ArrayList<>();
        if (row != null && copied != null) {
            compared.forEach((column, kind) -> {
                if (!kind.same(row.values().get(column.name()), copied.values().get(column.name()))) {
                    names.add(column.name());
                }
            });
        }
        return names;
    }

    private Account.Example example(Sighting found) {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("key", String.join(", ", found.key()));
        found.differing().forEach(name -> {
            values.put("source." + name, found.source().values().get(name));
            values.put("copy." + name, found.copy().values().get(name));
        });
        String why = switch (found.outcome()) {
            case MISSING -> "only the source has it";
            case EXTRA -> "only the copy has it";
            default -> "it differs in " + String.join(", ", found.differing());
        };
        String connector = "/connectors/" + followed.debezium();
        String extra =
                "delete it from " + copy + "; --values shows its key. For many, delete all of the copy's rows and ";
        String remedy = (found.outcome() == Outcome.EXTRA ? extra : "")
                + "take a new snapshot: PUT %1$s/stop, DELETE %1$s/offsets, PUT %1$s/resume".formatted(connector);
        return new Account.Example(
                copy.toString(),
                Optional.empty(),
                why + lagging.map(name -> ", but " + name + " hasn't caught up").orElse(""),
                lagging.map(name -> "effectively-once status " + name).orElse(remedy),
                values);
    }
}
