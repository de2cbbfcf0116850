package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.SourceDatabase;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.outbox.OutboxTopics.RowOutcome;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.verify.OutboxReader.OutboxEvent;
import io.effectivelyonce.cli.verify.Tally.Example;
import io.effectivelyonce.cli.verify.Tally.Grade;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.OutboxInspector;
import io.effectivelyonce.source.OutboxStatus;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.OutboxRowState;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks that each outbox row of a period is in its topic, is in the quarantine topic, or is still waiting to be
 * published.
 *
 * <p>The check reads the rows from the database into {@code search.sought}. The {@link TopicSearch} reads Kafka, counts
 * each row that it finds in the {@link Tally}, and removes it from that map. {@link #countAbsent} judges the rows that
 * remain. The grades WRONG and UNKNOWN fail the run, as does {@code tally.fail}, whereas {@code tally.leaveOut} only
 * reports what wasn't checked.
 *
 * <p>The <em>period</em> lasts from {@code since} until now, and an outbox's <em>period column</em> has the time by
 * which its rows are chosen. The <em>router</em> is the transform whose options say which topic and event id a row's
 * record gets.
 */
final class OutboxCheck {
    /** At most this many rows are held in memory for one search of the topics. */
    private static final int MOST_SOUGHT = 200_000;

    private static final String INCLUDED = "table.include.list";

    /** After the router, these transforms of Kafka keep every record, its topic and the headers that it has. */
    private static final Pattern HARMLESS = Pattern.compile("org\\.apache\\.kafka\\.connect\\.transforms\\."
            + "(InsertHeader|ValueToKey|(Cast|ExtractField|Flatten|HoistField|InsertField|MaskField|ReplaceField"
            + "|SetSchemaMetadata|TimestampConverter)\\$(Key|Value))");

    private final Verification run;
    private final Connector connector;
    private final Map<String, String> config;
    private final OutboxTopics topics;
    private final OnDemandConnection database;
    private final Tally tally;
    /** True for the polling source, and false for Debezium. */
    private final boolean polled;

    private final TopicSearch search;
    /** True once a wait for Debezium has failed. It stays true, so that later searches don't wait again. */
    private boolean sourceLags;

    private OutboxCheck(Verification run, Connector connector, OnDemandConnection database, Tally tally) {
        this.run = run;
        this.connector = connector;
        this.config = run.cluster.worker().resolve(connector.config());
        this.topics = new OutboxTopics(connector, run.cluster);
        this.database = database;
        this.tally = tally;
        this.polled = connector.kind() == ConnectorKind.POLLING_SOURCE;
        this.search = new TopicSearch(run, topics, tally);
    }

    /** Returns whether the outbox has any row that can be checked. */
    static boolean run(Verification run, Connector connector, Instant since, Tally tally) {
        Optional<String> obstacle = connector.outboxRouter().isEmpty()
                ? Optional.of("it has no outbox router")
                : unknownTransform(connector)
                        .map(name -> "the transform " + name + " may drop, route or change events");
        Optional<ConnectionConfig> known =
                obstacle.isPresent() ? Optional.empty() : SourceDatabase.login(connector, run.cluster.worker());
        if (known.isEmpty()) {
            tally.leaveOut("its rows, because " + obstacle.orElse("only PostgreSQL, MySQL and MariaDB can be read"));
            return false;
        }
        ConnectionConfig login = known.get();
        try (OnDemandConnection database = new OnDemandConnection(login)) {
            OutboxCheck check = new OutboxCheck(run, connector, database, tally);
            List<OutboxReader> outboxes =
                    check.polled ? check.polledTable(login.database()) : check.capturedTables(login.database());
            return !outboxes.isEmpty() && check.check(outboxes, since);
        }
    }

    /** Returns the first transform with which the router's options may no longer say where a row's record is. */
    private static Optional<String> unknownTransform(Connector connector) {
        List<String> names = RawOptions.list(connector.config(), "transforms");
        for (String name : names) {
            String type = connector.written("transforms." + name + ".type");
            boolean isKnown = name.equals(names.get(0))
                    ? type.endsWith("EventRouter")
                    : HARMLESS.matcher(type).matches();
            if (!isKnown) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    private List<OutboxReader> polledTable(Database kind) {
        // The reader may choose the period's rows by the time in the published column. With published.assignments it
        // must not, because another writer may assign the published value and leave that column without a time.
        Optional<String> publishedColumn = SourceConfig.of(config)
                .publishedColumn()
                .filter(column -> !config.containsKey("published.assignments"));
        SqlTable table = new SqlTable(database, kind.tableName(RawOptions.text(config, "table.name")));
        OutboxReader reader = new OutboxReader(topics.router(), table, publishedColumn);
        boolean choosesRowsByAnotherColumn = reader.periodColumn.isPresent()
                && !reader.periodColumn.get().name().equalsIgnoreCase(publishedColumn.orElse(""));
        if (choosesRowsByAnotherColumn) {
            tally.leaveOut("single rows that were written before the period and set as published in it");
        }
        return List.of(reader);
    }

    /** Returns no table if the options don't show which of the captured tables are outboxes. */
    private List<OutboxReader> capturedTables(Database kind) {
        Map<String, String> router = topics.router();
        List<TableName> names = SqlTable.names(database, kind).stream()
                .filter(name -> config.containsKey(INCLUDED) || router.containsKey(INCLUDED))
                .filter(name -> CapturedTables.isIncluded(config, "table", name))
                .filter(name -> CapturedTables.isIncluded(router, "table", name))
                .toList();
        if (names.isEmpty()) {
            throw new CommandException(INCLUDED + " names no outbox");
        }
        // A Connect predicate may tell the outbox from the other tables, but the CLI doesn't evaluate it. Instead, each
        // table that has the router's column for the topic counts as an outbox.
        boolean needsPredicate = names.size() > 1 && router.containsKey("predicate") && !router.containsKey(INCLUDED);
        List<OutboxReader> readers = names.stream()
                .map(name -> new SqlTable(database, name))
                .filter(table -> !needsPredicate
                        || OutboxReader.routeColumn(router, table).isPresent())
                .map(table -> new OutboxReader(router, table, Optional.empty()))
                .toList();
        if (readers.isEmpty()) {
            String transform = RawOptions.list(config, "transforms").get(0);
            tally.leaveOut("its rows, because only a predicate tells the outbox from its other tables; set transforms."
                    + transform + "." + INCLUDED + " to the outbox");
        }
        return readers;
    }

    /** Returns whether the outbox has a row of the period or before it. */
    private boolean check(List<OutboxReader> outboxes, Instant since) {
        // The period's first record in each partition serves as a sample. If no outbox has its row, rows were deleted.
        Set<String> unmatchedSamples = idsOfFirstRecords(since);
        if (unmatchedSamples.isEmpty() && !run.mayRun(connector)) {
            tally.fail("the rows from before the period", "It doesn't run, and has published nothing in the period");
        }
        boolean hasOlderRows = false;
        for (OutboxReader outbox : outboxes) {
            // This finds no rows if the lookup would scan a large table, so the pages below are matched too.
            List<OutboxEvent> sampleRows = outbox.findIfCheap(unmatchedSamples);
            sampleRows.forEach(row -> unmatchedSamples.remove(row.id()));
            sampleRows.forEach(row -> reportIfWithoutTime(outbox, row));
            Instant start = startOfCheck(since, sampleRows);
            outbox.read(start, page -> {
                page.forEach(row -> unmatchedSamples.remove(row.id()));
                addToSearch(outbox, page);
            });
            hasOlderRows |= outbox.hasRowBefore(start);
            findInKafka(outbox);
        }
        if (polled) {
            countUnpublished(since);
        }
        reportTopicsWithoutSink();
        boolean hasCountedRows = tally.total() > 0;
        boolean hasAnyRow = hasOlderRows || hasCountedRows;
        // An outbox that has rows both from before the period and in it is taken to keep its rows long enough.
        boolean keepsRowsLongEnough = hasOlderRows && hasCountedRows;
        if (!unmatchedSamples.isEmpty() && !keepsRowsLongEnough) {
            failForDeletedRows();
        } else if (!hasAnyRow) {
            tally.leaveOut("rows that were deleted, as the outbox has none of the period or before it");
        }
        return hasAnyRow;
    }

    private Set<String> idsOfFirstRecords(Instant since) {
        Set<String> names = topics.names();
        TopicReader reader = run.cluster.reader(connector, names, /* committedOnly= */ true);
        Set<String> ids = new HashSet<>();
        reader.firstOfEach(reader.ranges(names, since))
                .forEach(record -> topics.idOf(record).ifPresent(ids::add));
        return ids;
    }

    /** If a sample's row is older than the period, the source has worked off a backlog, and the check starts there. */
    private static Instant startOfCheck(Instant since, List<OutboxEvent> sampleRows) {
        Instant start = since;
        for (OutboxEvent row : sampleRows) {
            start = row.time().filter(start::isAfter).orElse(start);
        }
        return start;
    }

    private void reportIfWithoutTime(OutboxReader outbox, OutboxEvent row) {
        if (!polled && outbox.periodColumn.isPresent() && row.time().isEmpty()) {
            String column = outbox.periodColumn.get().name();
            tally.fail("the rows without a time", "New rows of " + outbox.table + " have no " + column);
        }
    }

    private void reportTopicsWithoutSink() {
        search.oldestFound.keySet().stream()
                .filter(topic -> !run.hasReader(topic) && !topic.equals(topics.quarantine()))
                .forEach(topic -> tally.leaveOut("the effects of the topic " + topic + ", which no known sink reads"));
    }

    private void failForDeletedRows() {
        String why = "Its topics have events of the period whose rows are gone, so a lost event would leave no trace."
                + " Keep rows for longer than the period, or name only the other connectors";
        tally.fail("the rows that were deleted", why);
    }

    private void addToSearch(OutboxReader outbox, List<OutboxEvent> page) {
        run.rate.acquire(page.size());
        for (OutboxEvent event : page) {
            if (event.id().isEmpty()) {
                countUnknown(outbox, event, "it has no event id to look for", "let --since begin after ids were added");
            } else {
                search.sought.put(event.id(), event);
            }
        }
        run.report.progress("Reading " + outbox.table, tally.total() + search.sought.size(), Long.MAX_VALUE);
        if (search.sought.size() >= MOST_SOUGHT) {
            findInKafka(outbox);
        }
    }

    /**
     * Searches Kafka for the sought rows, counts those that are absent, and empties the map for the next rows. Before
     * the last search, it learns which rows the source has finished, so that no row that is published meanwhile looks
     * missing.
     */
    private void findInKafka(OutboxReader outbox) {
        if (search.sought.isEmpty()) {
            return;
        }
        // The search begins at the time of the oldest sought row. Each searchNew reads the committed records that have
        // not been read yet, and returns whether a row is still sought.
        Set<String> searchedTopics = search.begin(outbox.timeTolerance());
        boolean isAnySought = search.searchNew();
        if (isAnySought && polled) {
            keepPublishedRows();
        } else if (isAnySought && !sourceLags) {
            // The search goes on during the wait, and ends the wait once it has found all rows.
            sourceLags = !new CatchUpWaiter(run, connector, database).awaitDebezium(searchedTopics, search::searchNew);
        }
        // This also reads open transactions and, with alsoOlder, the records from before the search's beginning.
        search.searchLast(/* alsoOlder= */ !sourceLags);
        // A source that lags because it doesn't run has yet to publish these rows.
        if (sourceLags && !run.mayRun(connector)) {
            tally.add(Grade.PENDING, RowOutcome.WAITING, search.sought.size());
        } else {
            search.sought.values().forEach(event -> countAbsent(outbox, event));
            reportThatDebeziumMayWait();
        }
        search.sought.clear();
    }

    /** On MySQL, a Debezium that waits for Kafka looks like one that has read past the rows, and status can't tell. */
    private void reportThatDebeziumMayWait() {
        if (connector.kind() == ConnectorKind.DEBEZIUM_MYSQL && tally.count(Grade.WRONG, Grade.UNKNOWN) > 0) {
            tally.fail(
                    "whether it waits for Kafka",
                    "If its newest rows are absent too, first look for a missing topic or partition, or a broker that"
                            + " is down; see docs/operating/troubleshooting.md#debezium-publishes-nothing");
        }
    }

    /**
     * Stops seeking the rows that the polling source hasn't set as published, because {@link #countUnpublished} counts
     * those.
     */
    private void keepPublishedRows() {
        Set<String> published = new HashSet<>();
        try (OutboxInspector outbox = OutboxInspector.open(config)) {
            for (List<OutboxEvent> page : SqlTable.inPages(List.copyOf(search.sought.values()))) {
                outbox.withIds(page.stream().map(OutboxEvent::storedId).toList(), row -> {
                    if (row.state() == OutboxRowState.MARKED) {
                        published.add(EventSearch.canonical(row.id()));
                    }
                });
            }
        } catch (SQLException e) {
            throw new CommandException("the states of its rows can't be read (SQLSTATE " + e.getSQLState() + ")");
        }
        search.sought.keySet().retainAll(published);
    }

    private void countUnpublished(Instant since) {
        try (OutboxInspector outbox = OutboxInspector.open(config)) {
            OutboxStatus status = outbox.status();
            tally.add(Grade.PENDING, RowOutcome.WAITING, status.unpublished());
            status.leftAlone().ifPresent(rows -> {
                tally.add(Grade.PENDING, RowOutcome.NOT_PENDING, rows.rows().orElse(0));
                tally.leaveOut("rows that neither wait nor are published, which status explains");
                if (rows.heldByPublishedColumn() > 0) {
                    tally.fail("pending rows whose published column is set", rows.text());
                }
            });
            if (status.oldest().isPresent() && since.plus(status.oldest().get()).isAfter(Instant.now())) {
                String why = status.line() + "; see: effectively-once status " + connector;
                tally.fail("rows that have waited for longer than the period", why);
            }
        } catch (SQLException e) {
            throw new CommandException("its waiting rows can't be counted (SQLSTATE " + e.getSQLState() + ")");
        }
    }

    /**
     * A row that isn't in Kafka may still have had its effect, so the advice to send it again always begins with a look
     * at the target.
     */
    private void countAbsent(OutboxReader outbox, OutboxEvent event) {
        String absent = "it is not in " + event.topic();
        if (sourceLags) {
            String remedy = CatchUpWaiter.remedyForLag(connector);
            countUnknown(outbox, event, absent + ", and the source hasn't caught up", remedy);
        } else if (search.removals(event.topic()).byCompaction()) {
            tally.add(Grade.UNCHECKABLE, RowOutcome.CANNOT_KNOW, 1);
            tally.leaveOut("rows whose records compaction may have removed");
        } else if (mayBeRemovedFromTopic(outbox, event)) {
            String why = absent + ", from which Kafka has removed records that may be of its time";
            String remedy = "look for its effect in the target, or begin later with --since";
            String addTime = "give the outbox a column created_at, and let --since begin after that";
            countUnknown(outbox, event, why, event.time().isPresent() ? remedy : addTime);
        } else if (isOlderThanAllFoundRows(event)) {
            String why = absent + ", nor is an older row, so Kafka may have removed it with an earlier topic of that"
                    + " name, or an earlier relay may have sent it";
            String remedy = "look for its effect in the target. If you have recreated the topic or replaced a relay,"
                    + " let --since begin after that";
            countUnknown(outbox, event, why, remedy);
        } else {
            String why = absent + (polled ? ", though it is set as published" : ", though the source has read past it");
            String first = "look for its effect in the target, because another relay may have sent it."
                    + " If it is there, change nothing. A repair comes too late for the order: the event will follow"
                    + " the later events of its aggregate, and overwrite their values unless the sink compares versions";
            String remedy = "only if the effect is absent and still wanted, "
                    + (polled
                            ? "clear the row's published column and reset any status"
                            : "copy the row, and in one transaction delete it and insert it again, with the same id");
            Example example = new Example(outbox.table.toString(), event.id(), why, first, remedy);
            tally.add(Grade.WRONG, polled ? RowOutcome.MARKED : RowOutcome.MISSING, 1, example);
        }
    }

    /** Returns whether the row's record may be as old as those that Kafka has removed from the topic's beginning. */
    private boolean mayBeRemovedFromTopic(OutboxReader outbox, OutboxEvent event) {
        Instant earliest = timeOf(event).minus(outbox.timeTolerance()).minus(Verification.CLOCK_SKEW);
        long newestRemovedTimestamp = search.removals(event.topic()).until();
        return earliest.toEpochMilli() <= newestRemovedTimestamp;
    }

    private boolean isOlderThanAllFoundRows(OutboxEvent event) {
        Instant oldestFoundInTopic = search.oldestFound.getOrDefault(event.topic(), Instant.MAX);
        return timeOf(event).isBefore(oldestFoundInTopic);
    }

    /** A row without a time may be of any age, so it counts as older than all others. */
    private static Instant timeOf(OutboxEvent event) {
        return event.time().orElse(Instant.EPOCH);
    }

    private void countUnknown(OutboxReader outbox, OutboxEvent event, String why, String remedy) {
        Example example = new Example(outbox.table.toString(), event.id(), why, "", remedy);
        tally.add(Grade.UNKNOWN, RowOutcome.CANNOT_KNOW, 1, example);
    }
}
