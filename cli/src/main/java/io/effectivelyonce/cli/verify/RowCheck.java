package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Polling;
import io.effectivelyonce.cli.connect.ReusedOffsets;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.verify.SqlTable.Column;
import io.effectivelyonce.cli.verify.SqlTable.TableRow;
import io.effectivelyonce.cli.verify.Tally.Example;
import io.effectivelyonce.cli.verify.Tally.Grade;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.sink.inspect.SearchCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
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
import org.apache.kafka.common.KafkaException;

/**
 * Compares a CDC replica with its source table while both are being written. A difference counts as wrong only if the
 * replica's row is still unchanged after Debezium and the sink have caught up.
 */
final class RowCheck {
    /** At most this many differing rows are held in memory before they are compared again. */
    private static final int MAX_SUSPECTS = 100_000;

    /** Differing rows are compared again up to this many times, each after a wait for Debezium and the sink. */
    private static final int ROUNDS = 3;

    /**
     * A row that keeps changing is read this many times, to see whether its copy takes one of the states that the
     * source had.
     */
    private static final int SAMPLES = 30;

    /** PostgreSQL changes this system column with each write of a row, even if the write restores earlier values. */
    private static final Column XMIN = new Column("xmin", ValueKind.OTHER, "xid");

    private enum Result {
        EQUAL,
        CHANGING,
        MISSING,
        EXTRA,
        DIFFERENT,
        CANNOT_KNOW
    }

    /** A column of the source, its counterpart if the copy has one, and the rule by which their values are compared. */
    private record ColumnPair(Column source, Optional<Column> copy, ValueKind kind) {
        String inSource(RowPair rows) {
            return rows.source().values().get(source.name());
        }

        String inCopy(RowPair rows) {
            return copy.isPresent() ? rows.copy().values().get(copy.get().name()) : null;
        }
    }

    /** The rows that the source and the copy have for one key. A side without such a row is null. */
    private record RowPair(List<String> key, TableRow source, TableRow copy) {}

    /**
     * The hashes of two differing rows when they were last read, and whether the copy has changed since the difference
     * was first seen.
     */
    private record Suspect(int sourceHash, int copyHash, boolean copyChanged) {
        Suspect(RowPair rows, boolean copyChanged) {
            this(Objects.hashCode(rows.source()), Objects.hashCode(rows.copy()), copyChanged);
        }
    }

    private final Verification run;
    private final FollowedTable followed;
    private final Tally tally;
    private final SqlTable source;
    private final List<Column> key;
    private final CopyReader copy;
    private final CatchUpWaiter waiter;
    private final List<ColumnPair> compared = new ArrayList<>();
    private final List<Column> sourceColumns = new ArrayList<>();
    private final List<Column> copyColumns = new ArrayList<>();
    /** The rows that differed when they were last compared, by their keys. They are not counted yet. */
    private final Map<List<String>, Suspect> suspects = new LinkedHashMap<>();
    /** The connector that has failed to catch up. Once there is one, differences prove nothing, and waiting ends. */
    private Optional<Connector> lagging = Optional.empty();

    private RowCheck(Verification run, FollowedTable followed, OnDemandConnection database, Tally tally) {
        this.run = run;
        this.followed = followed;
        this.tally = tally;
        this.source = new SqlTable(database, followed.source());
        this.key = source.primaryKey();
        FollowedTable.refuseIf(key.isEmpty(), source + " has no primary key");
        Optional<SearchCluster> cluster = followed.sink().inspector().cluster();
        this.copy = cluster.isPresent()
                ? new IndexCopyReader(followed, cluster.get(), key)
                : new TableCopyReader(followed, key);
        this.waiter = new CatchUpWaiter(run, followed.debezium(), database);
    }

    /**
     * @param keys the fields of the record keys whose rows are compared. If the keys are absent or unusable, all rows
     *     are compared
     */
    static void run(Verification run, FollowedTable followed, Optional<Set<Map<String, String>>> keys, Tally tally) {
        if (followed.hasOtherKey()) {
            // The operator has chosen that key, so the nightly run doesn't fail even if this is the sink's only table.
            tally.leaveOut("all of it, because message.key.columns defines its key");
            return;
        }
        try (OnDemandConnection database = new OnDemandConnection(followed.login())) {
            RowCheck check;
            try {
                check = new RowCheck(run, followed, database, tally);
            } catch (KafkaException e) {
                // A sink creates its table only with the first record. A missing index is read as an empty one.
                if (followed.sink().inspector().cluster().isPresent()
                        || !TableCopyReader.lacksTable(followed)
                        || hasHadRecord(followed)
                        || new SqlTable(database, followed.source()).hasRow()) {
                    throw e;
                }
                tally.leaveOut("its replica, because the table is empty and its topic has never had a record");
                return;
            }
            try (check.copy) {
                Optional<String> keyLimit = check.copy.keyLimit();
                if (keyLimit.isPresent()) {
                    tally.leaveOutAll(keyLimit.get());
                    return;
                }
                check.chooseColumns();
                keys.flatMap(check::parseKeys).ifPresentOrElse(check::compareOnly, check::compareAll);
                check.recheckSuspects();
            }
        }
    }

    private static boolean hasHadRecord(FollowedTable followed) {
        List<OffsetRange> ranges = followed.sink().reader().ranges(List.of(followed.topic()));
        return ranges.stream().anyMatch(range -> range.until() > 0);
    }

    private void chooseColumns() {
        source.columns().stream().filter(column -> !key.contains(column)).forEach(this::pair);
        if (followed.source().syntax() == IdentifierSyntax.POSTGRES) {
            sourceColumns.add(XMIN);
        }
        if (!copy.followsDeletes()) {
            tally.leaveOut("extra rows, as the sink doesn't delete");
        }
    }

    private void pair(Column column) {
        Optional<ValueKind> kind = copy.comparison(column).filter(known -> followed.carries(column));
        Optional<String> rewriter = copy.rewriter(column);
        if (kind.isEmpty()) {
            tally.leaveOut("the column " + column.name());
        } else if (rewriter.isPresent()) {
            tally.leaveOut("the column " + column.name() + ", because " + rewriter.get());
        } else {
            compared.add(new ColumnPair(column, copy.counterpart(column), kind.get()));
            sourceColumns.add(column);
            copy.counterpart(column).ifPresent(copyColumns::add);
        }
    }

    /**
     * A key that is misread would be found in neither table, and count as equal. So the result is empty unless every
     * key can be read.
     */
    private Optional<List<List<String>>> parseKeys(Set<Map<String, String>> recordKeys) {
        List<String> names = key.stream().map(Column::name).toList();
        if (!key.stream().allMatch(column -> column.kind().isSentAsItsText())
                || !recordKeys.stream().map(Map::keySet).allMatch(Set.copyOf(names)::equals)) {
            return Optional.empty();
        }
        List<List<String>> keys = recordKeys.stream()
                .map(fields -> names.stream().map(fields::get).toList())
                .toList();
        return keys.stream().allMatch(each -> SqlTable.fits(key, each)) ? Optional.of(keys) : Optional.empty();
    }

    private void compareOnly(List<List<String>> keys) {
        tally.leaveOut("rows without a record in the period, which --rows compares");
        readPairs(keys, this::compareFirstTime);
    }

    private void compareAll() {
        source.forEachPage(key, sourceColumns, page -> {
            Iterator<TableRow> rows = page.iterator();
            copy.find(
                    copyColumns,
                    page.stream().map(TableRow::key).toList(),
                    (each, copied) -> compareFirstTime(new RowPair(each, rows.next(), copied)));
            finishPage("Comparing " + source, tally.total() + suspects.size(), page.size());
        });
        if (copy.followsDeletes()) {
            AtomicLong done = new AtomicLong();
            copy.forEachKeyPage(page -> {
                Set<List<String>> present = source.find(key, List.of(), page).keySet();
                readPairs(page.stream().filter(each -> !present.contains(each)).toList(), rows -> {
                    if (compare(rows) == Result.EXTRA) {
                        compareFirstTime(rows);
                    }
                });
                finishPage("Looking for extra rows in " + copy, done.addAndGet(page.size()), page.size());
            });
        }
    }

    private void finishPage(String activity, long done, int rows) {
        run.rate.acquire(rows);
        run.report.progress(activity, done, Long.MAX_VALUE);
        if (suspects.size() >= MAX_SUSPECTS) {
            recheckSuspects();
        }
    }

    private void compareFirstTime(RowPair rows) {
        Result result = compare(rows);
        if (result == Result.EQUAL) {
            tally.add(Grade.CORRECT, result, 1);
        } else if (result != Result.EXTRA || copy.followsDeletes()) {
            suspects.put(rows.key(), new Suspect(rows, false));
        }
    }

    /** Waits for Debezium and the sink, compares the suspects again, and in the end counts all of them. */
    private void recheckSuspects() {
        List<String> topic = List.of(followed.topic());
        for (int round = 1; round <= ROUNDS && !suspects.isEmpty(); round++) {
            if (lagging.isEmpty() && !waiter.awaitDebezium(topic, () -> true)) {
                lagging = Optional.of(followed.debezium());
            } else if (lagging.isEmpty() && !waiter.awaitSink(followed.sink(), topic)) {
                lagging = Optional.of(followed.sink().connector());
            }
            boolean last = round == ROUNDS;
            readPairs(List.copyOf(suspects.keySet()), rows -> compareAgain(rows, last));
        }
        sampleChangingRows();
        tally.add(Grade.UNCHECKABLE, Result.CHANGING, suspects.size());
        suspects.clear();
    }

    /**
     * A difference is wrong if neither row has changed for one round, or if the copy's row hasn't changed in any round
     * while the source's has.
     */
    private void compareAgain(RowPair rows, boolean lastRound) {
        Suspect before = suspects.remove(rows.key());
        Suspect now = new Suspect(rows, before.copyChanged() || before.copyHash() != Objects.hashCode(rows.copy()));
        Result result = compare(rows);
        if (result == Result.EQUAL) {
            // A row that neither table has any more is not counted.
            tally.add(Grade.CORRECT, result, rows.source() == null ? 0 : 1);
        } else if (lagging.isPresent()) {
            tally.add(Grade.UNKNOWN, Result.CANNOT_KNOW, 1, example(rows, result));
        } else if ((now.copyHash() == before.copyHash() && now.sourceHash() == before.sourceHash())
                || (lastRound && !now.copyChanged())) {
            tally.add(Grade.WRONG, result, 1, example(rows, result));
        } else {
            suspects.put(rows.key(), now);
        }
    }

    /**
     * The copy of a row that changes all the time is always a little behind. It counts as equal if it has a state that
     * the source has just had.
     */
    private void sampleChangingRows() {
        Map<List<String>, List<TableRow>> states = new HashMap<>();
        for (int sample = 0; sample < SAMPLES && !suspects.isEmpty(); sample++) {
            readPairs(suspects.keySet().stream().limit(SqlTable.PAGE).toList(), rows -> {
                List<TableRow> recent = states.computeIfAbsent(rows.key(), absent -> new ArrayList<>());
                recent.add(rows.source());
                if (recent.stream()
                        .anyMatch(row -> compare(new RowPair(rows.key(), row, rows.copy())) == Result.EQUAL)) {
                    suspects.remove(rows.key());
                    tally.add(Grade.CORRECT, Result.EQUAL, 1);
                }
            });
            Polling.pause(Polling.PAUSE);
        }
    }

    private void readPairs(List<List<String>> keys, Consumer<RowPair> action) {
        for (List<List<String>> page : SqlTable.inPages(keys)) {
            run.rate.acquire(page.size());
            for (List<List<String>> part : source.inParts(key, sourceColumns, page)) {
                Map<List<String>, TableRow> sources = source.find(key, sourceColumns, part);
                copy.find(
                        copyColumns,
                        part,
                        (each, copied) -> action.accept(new RowPair(each, sources.get(each), copied)));
            }
        }
    }

    private Result compare(RowPair rows) {
        if (rows.source() == null || rows.copy() == null) {
            if (rows.source() != null) {
                return Result.MISSING;
            }
            return rows.copy() != null ? Result.EXTRA : Result.EQUAL;
        }
        return differences(rows).isEmpty() ? Result.EQUAL : Result.DIFFERENT;
    }

    private List<ColumnPair> differences(RowPair rows) {
        return compared.stream()
                .filter(column ->
                        !column.kind().same(copy.sent(column.source(), column.inSource(rows)), column.inCopy(rows)))
                .toList();
    }

    /** Describes a difference. The text {@code first} is what the operator must check before following the fix. */
    private Example example(RowPair rows, Result result) {
        Map<String, String> values = new LinkedHashMap<>(Map.of("key", String.join(", ", rows.key())));
        String why = "only the source has it";
        String first = "make sure that every reader of the topics of " + followed.debezium()
                + " can handle receiving all rows again";
        String fix = followed.snapshotAdvice();
        Optional<String> delete = copy.rememberedDelete(rows.key());
        if (delete.isPresent()) {
            why += ", and " + delete.get();
            first = "remove that entry if the key was used again with lower versions (see"
                    + " docs/guides/elasticsearch.md#delete-documents). Then " + first;
        }
        if (result == Result.EXTRA) {
            // The source's lack of a row doesn't prove that it was deleted there, so the operator has to decide.
            why = "only the replica has it";
            first = "find out whether the source has deleted it, or something else writes " + copy
                    + " too; --values shows its key";
            fix = "only if the source has deleted it, take a backup and delete it from " + copy + " (see "
                    + FollowedTable.REPAIR_PAGE + ")";
            if (lagging.isEmpty()) {
                values.put("delete", copy.deletion(rows.key(), rows.copy()));
            }
        } else if (result == Result.DIFFERENT) {
            List<ColumnPair> differing = differences(rows);
            for (ColumnPair column : differing) {
                values.put("source." + column.source().name(), column.inSource(rows));
                values.put("copy." + column.source().name(), column.inCopy(rows));
            }
            why = "it differs in " + names(differing.stream());
            String floats = names(differing.stream().filter(this::isFloatOfMySql));
            if (!floats.isEmpty()) {
                first = "check that " + followed.debezium()
                        + " has snapshot.fetch.size=2000. Otherwise its snapshots round the"
                        + " FLOAT in " + floats + " to six digits (see " + FollowedTable.MYSQL_PAGE + "). Then "
                        + first;
            }
            if (copy.hasIngestPipeline()) {
                first = "find out whether an ingest pipeline changes that value on purpose. If not, " + first;
            }
            if (followed.hasVersionsOfSource()) {
                fix = "take a backup and delete it from " + copy
                        + ", because the sink drops a version that the replica already has"
                        + (copy instanceof IndexCopyReader ? ", and wait until its index.gc_deletes has elapsed" : "")
                        + ". Then " + fix;
            }
            String lacking =
                    names(differing.stream().filter(column -> column.copy().isEmpty()));
            if (!lacking.isEmpty()) {
                why = "the replica lacks the column " + lacking + "; " + why;
                first = "add " + lacking + " to " + copy + " with the source's default, and run verify again."
                        + " Continue only if rows still differ, and then " + first;
            }
        }
        if (lagging.isPresent()) {
            why += ", but " + lagging.get() + " hasn't caught up";
            return new Example(copy.toString(), "", why, "", CatchUpWaiter.fixForLag(lagging.get()), values);
        }
        if (followed.sink().traits().reliesOnOffsets()) {
            // The sink would drop a snapshot too, if its records had offsets that the sink has seen before.
            first += ReusedOffsets.PRECAUTION_FOR_COPY;
        }
        return new Example(copy.toString(), "", why, first, fix, values);
    }

    private boolean isFloatOfMySql(ColumnPair column) {
        return followed.source().syntax() == IdentifierSyntax.MYSQL
                && column.source().kind() == ValueKind.FLOAT;
    }

    private static String names(Stream<ColumnPair> columns) {
        return columns.map(column -> column.source().name()).collect(Collectors.joining(", "));
    }
}
