package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.DebeziumLogin;
import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.Retention;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.outbox.OutboxTopics.RowOutcome;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.verify.OutboxRows.OutboxEvent;
import io.effectivelyonce.cli.verify.Tally.Outcome;
import io.effectivelyonce.cli.verify.Tally.Standing;
import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.OutboxInspector;
import io.effectivelyonce.source.OutboxStatus;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.OutboxRowStatus;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Checks that each row of a period in an outbox is in its topic, is in the quarantine, or waits. */
final class OutboxCheck {
    /** The rows that are held in memory for one search of the topics. */
    private static final int CHUNK = 200_000;

    /** @param until the time of the newest record that Kafka may have removed from the beginning of a partition, in milliseconds */
    private record Removal(boolean compacts, long until) {}

    private final Verification run;
    private final Connector connector;
    private final Map<String, String> config;
    private final OutboxTopics topics;
    private final Tally tally;
    private final boolean polled;
    private final Map<String, OutboxEvent> chunk = new LinkedHashMap<>();
    /** A topic may have been recreated, and another relay may have sent earlier rows, so each topic is known only since its oldest row. */
    private final Map<String, Instant> oldestFound = new TreeMap<>();

    private boolean sourceLags;

    private OutboxCheck(Verification run, Connector connector, Tally tally) {
        this.run = run;
        this.connector = connector;
        this.config = run.cluster.worker().resolve(connector.config());
        this.tally = tally;
        this.polled = connector.pollsOutbox();
        String router = router(config)
                .filter(name -> OptionText.list(config, "transforms").size() == 1)
                .orElseThrow(() -> new CommandException(
                        "rows can be followed into topics only if an outbox router is the only transform"));
        this.topics = new OutboxTopics(connector, ConfigFiles.under("transforms." + router + ".", config), run.cluster);
    }

    static boolean isFor(Connector connector) {
        return connector.pollsOutbox() || router(connector.config()).isPresent();
    }

    private static Optional<String> router(Map<String, String> config) {
        return OptionText.list(config, "transforms").stream()
                .filter(name ->
                        OptionText.text(config, "transforms." + name + ".type").endsWith("EventRouter"))
                .findFirst();
    }

    /** Returns whether the outbox has any row. */
    static boolean run(Verification run, Connector connector, Instant since, Tally tally) {
        OutboxCheck check = new OutboxCheck(run, connector, tally);
        ConnectionConfig login = check.polled
                ? SourceConfig.of(check.config).connection()
                : DebeziumLogin.of(connector.className(), check.config)
                        .orElseThrow(() -> new CommandException("only PostgreSQL, MySQL and MariaDB can be read"));
        try (OnDemandConnection database = new OnDemandConnection(login)) {
            return check.check(database, check.outboxes(database, login.database()), since);
        }
    }

    private List<OutboxRows> outboxes(OnDemandConnection database, Database kind) {
        List<TableName> names = polled
                ? List.of(kind.tableName(OptionText.text(config, "table.name")))
                : SqlTable.names(database, kind).stream()
                        .filter(table -> config.containsKey("table.include.list")
                                || topics.router().containsKey("table.include.list"))
                        .filter(table -> FollowedTable.passes(config, "table", table)
                                && FollowedTable.passes(topics.router(), "table", table))
                        .toList();
        if (names.isEmpty()) {
            throw new CommandException("table.include.list names no outbox");
        }
        // where a status says that a row is published, another writer may set it without the time
        Optional<String> mark = polled && !config.containsKey("published.assignments")
                ? SourceConfig.of(config).publishedColumn()
                : Optional.empty();
        List<OutboxRows> outboxes = names.stream()
                .map(name -> new OutboxRows(topics.router(), new SqlTable(database, name), mark))
                .toList();
        if (polled
                && outboxes.get(0)
                        .chooser
                        .filter(column -> !column.name().equalsIgnoreCase(mark.orElse("")))
                        .isPresent()) {
            tally.leaveOut("single rows that were written before the period and marked in it");
        }
        return outboxes;
    }

    /** The first records of the period show whether the source has worked off older rows in it, and whether the outbox keeps its rows. */
    private boolean check(OnDemandConnection database, List<OutboxRows> outboxes, Instant since) {
        TopicReader reader = run.cluster.reader(true);
        Set<String> firstIds = reader.firstOfEach(reader.ranges(topics.names(), since)).stream()
                .flatMap(record -> topics.idOf(record).stream())
                .collect(Collectors.toCollection(HashSet::new));
        if (firstIds.isEmpty() && !run.mayRun(connector)) {
            tally.fail("the rows from before the period", "It doesn't run, and has published nothing in the period");
        }
        boolean hasOlderRows = false;
        for (OutboxRows rows : outboxes) {
            List<OutboxEvent> first = rows.canFindQuickly() ? rows.find(firstIds) : List.of();
            first.forEach(event -> firstIds.remove(event.id()));
            if (rows.chooser.isPresent()
                    && !polled
                    && first.stream().anyMatch(event -> event.time().isEmpty())) {
                tally.fail(
                        "the rows without a time",
                        "New rows of " + rows.table + " have no "
                                + rows.chooser.get().name());
            }
            Instant start = first.stream()
                    .flatMap(event -> event.time().stream())
                    .reduce(since, (one, other) -> one.isBefore(other) ? one : other);
            rows.read(start, page -> seek(database, rows, page));
            hasOlderRows |= rows.hasRowBefore(start);
            settle(database, rows);
        }
        if (polled) {
            countUnpublished(since);
        }
        oldestFound.keySet().stream()
                .filter(topic ->
                        !run.hasReader(topic) && !topic.equals(topics.router().get("quarantine.topic")))
                .forEach(topic -> tally.leaveOut("the effects of the topic " + topic + ", which no known sink reads"));
        if (!firstIds.isEmpty() && (!hasOlderRows || tally.total() == 0)) {
            tally.fail(
                    "the rows that were deleted",
                    "Its topics have events of the period whose rows are gone, so a lost event would leave no trace."
                            + " Keep rows for longer than the period, or name only the other connectors");
        } else if (!hasOlderRows && tally.total() == 0) {
            tally.leaveOut("rows that were deleted, as the outbox has none of the period or before it");
        }
        return hasOlderRows || tally.total() > 0;
    }

    private void seek(OnDemandConnection database, OutboxRows rows, List<OutboxEvent> page) {
        run.rate.take(page.size());
        for (OutboxEvent event : page) {
            if (event.id().isEmpty()) {
                cannotKnow(rows, event, "it has no event id to look for", "let --since begin after ids were added");
            } else {
                chunk.put(event.id(), event);
            }
        }
        run.report.progress("Reading " + rows.table, tally.total() + chunk.size(), Long.MAX_VALUE);
        if (chunk.size() >= CHUNK) {
            settle(database, rows);
        }
    }

    /** Whether the source is done with a row is asked before the last search, so that what it publishes meanwhile isn't missed. */
    private void settle(OnDemandConnection database, OutboxRows rows) {
        if (chunk.isEmpty()) {
            return;
        }
        TopicSearch search = new TopicSearch(run, topics, chunk, oldestFound, rows.tolerance(), tally);
        if (search.searchNew() && polled) {
            keepMarked();
        } else if (!chunk.isEmpty() && !sourceLags) {
            sourceLags = !new ChangeLog(run, connector, database).awaitPassing(search.topics, search::searchNew);
        }
        search.searchLast(!sourceLags);
        if (sourceLags && !run.mayRun(connector)) {
            tally.add(TopicSearch.WAITING, chunk.size());
        } else {
            Map<String, Removal> removals = new HashMap<>();
            chunk.values()
                    .forEach(event -> absent(rows, event, removals.computeIfAbsent(event.topic(), this::removal)));
        }
        chunk.clear();
    }

    /** The rows without a mark are counted by {@link #countUnpublished}, whatever their age. */
    private void keepMarked() {
        List<String> ids = List.copyOf(chunk.keySet());
        Set<String> marked = new HashSet<>();
        try (OutboxInspector outbox = OutboxInspector.open(config)) {
            for (int from = 0; from < ids.size(); from += SqlTable.PAGE) {
                outbox.withIds(ids.subList(from, Math.min(ids.size(), from + SqlTable.PAGE)), row -> {
                    if (row.state() == OutboxRowStatus.MARKED) {
                        marked.add(EventSearch.canonical(row.id()));
                    }
                });
            }
        } catch (SQLException e) {
            throw new CommandException("the marks of its rows can't be read (SQLSTATE " + e.getSQLState() + ")");
        }
        chunk.keySet().retainAll(marked);
    }

    private void countUnpublished(Instant since) {
        try (OutboxInspector outbox = OutboxInspector.open(config)) {
            OutboxStatus status = outbox.status();
            tally.add(TopicSearch.WAITING, status.unpublished());
            status.leftAlone().ifPresent(rows -> {
                tally.add(
                        new Outcome(Standing.PENDING, RowOutcome.NOT_PENDING, "filtered"),
                        rows.rows().orElse(0));
                tally.leaveOut("rows that neither wait nor are published, which status explains");
                if (rows.heldByMark() > 0) {
                    tally.fail("pending rows that have a mark", rows.text());
                }
            });
            if (status.oldest()
                    .filter(age -> Instant.now().minus(age).isBefore(since))
                    .isPresent()) {
                tally.fail(
                        "rows that have waited for longer than the period",
                        status.line() + "; see: effectively-once status " + connector);
            }
        } catch (SQLException e) {
            throw new CommandException("its waiting rows can't be counted (SQLSTATE " + e.getSQLState() + ")");
        }
    }

    /** That Kafka lacks a row doesn't show that its event had no effect, so sending it again is never advised without a look at the target. */
    private void absent(OutboxRows rows, OutboxEvent event, Removal removal) {
        String absent = "it is not in " + event.topic();
        Instant time = event.time().orElse(Instant.EPOCH);
        if (sourceLags) {
            cannotKnow(
                    rows, event, absent + ", and the source hasn't caught up", "effectively-once status " + connector);
        } else if (removal.compacts()) {
            tally.add(new Outcome(Standing.UNCHECKABLE, RowOutcome.CANNOT_KNOW, "cannot-know"), 1);
            tally.leaveOut("rows whose records compaction may have removed");
        } else if (time.minus(rows.tolerance()).minus(TopicSearch.CLOCK_SKEW).toEpochMilli() <= removal.until()) {
            cannotKnow(
                    rows,
                    event,
                    absent + ", from which Kafka has removed records that may be of its time",
                    event.time().isPresent()
                            ? "look for its effect in the target, or begin later with --since"
                            : "give the outbox a column created_at");
        } else if (time.isBefore(oldestFound.getOrDefault(event.topic(), Instant.MAX))) {
            cannotKnow(
                    rows,
                    event,
                    absent
                            + ", nor is an older row, so Kafka may have removed it with an earlier topic of that name, or an earlier relay may have sent it",
                    "look for its effect in the target. If you have recreated the topic or replaced a relay, let --since begin after that");
        } else {
            tally.add(
                    new Outcome(Standing.WRONG, polled ? RowOutcome.MARKED : RowOutcome.MISSING, "missing"),
                    1,
                    () -> new Tally.Example(
                            rows.table.toString(),
                            Optional.of(event.id()),
                            absent
                                    + (polled
                                            ? ", though it is marked as published"
                                            : ", though the source has passed it"),
                            Optional.of(
                                    "look for its effect in the target, because another relay may have sent it. If it is there, change nothing"),
                            "only if the effect is absent and still wanted, "
                                    + (polled
                                            ? "clear the row's mark and reset any status"
                                            : "delete the row and insert it again, with the same id"),
                            Map.of()));
        }
    }

    private void cannotKnow(OutboxRows rows, OutboxEvent event, String why, String remedy) {
        Optional<String> id = Optional.of(event.id()).filter(text -> !text.isEmpty());
        tally.add(
                new Outcome(Standing.DOUBTFUL, RowOutcome.CANNOT_KNOW, "cannot-know"),
                1,
                () -> new Tally.Example(rows.table.toString(), id, why, Optional.empty(), remedy, Map.of()));
    }

    /** The topic's first records are asked, not its retention, because that may have been shorter and an operator can delete records too. */
    private Removal removal(String topic) {
        KafkaAdmin admin = run.cluster.admin(connector);
        if (!admin.topics().contains(topic)) {
            return new Removal(false, Long.MIN_VALUE);
        }
        TopicReader reader = run.cluster.reader(true);
        List<OffsetRange> trimmed = reader.ranges(List.of(topic)).stream()
                .filter(range -> range.from() > 0)
                .toList();
        List<ConsumerRecord<byte[], byte[]>> first = reader.firstOfEach(trimmed);
        return new Removal(
                Retention.of(topic, admin).filter(Retention::compacts).isPresent(),
                first.size() < trimmed.size()
                        ? Long.MAX_VALUE
                        : first.stream()
                                .mapToLong(ConsumerRecord::timestamp)
                                .max()
                                .orElse(Long.MIN_VALUE));
    }
}
