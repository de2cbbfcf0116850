package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.outbox.OutboxTopics.RowOutcome;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.EventSearch;
import io.effectivelyonce.cli.verify.OutboxReader.OutboxEvent;
import io.effectivelyonce.cli.verify.Tally.Grade;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.source.OutboxInspector;
import io.effectivelyonce.source.table.OutboxRowState;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the given outbox rows have records in Kafka.
 *
 * <p>The rows are put into {@code search.sought}. Each read of the {@link TopicSearch} counts the rows that it finds,
 * and removes them from that map. {@link AbsentRows} grades the rows that remain.
 */
final class PublicationCheck {
    /** At most this many rows are held in memory for one search of the topics. */
    private static final int MAX_SOUGHT = 200_000;

    private final Verification run;
    private final Connector connector;
    private final Map<String, String> config;
    private final OutboxTopics topics;
    private final OnDemandConnection database;
    private final Tally tally;
    private final TopicSearch search;
    private final AbsentRows absentRows;
    /** True once a wait for Debezium has failed. It stays true, so that later searches don't wait again. */
    private boolean debeziumLags;

    PublicationCheck(
            Verification run,
            Connector connector,
            Map<String, String> config,
            OutboxTopics topics,
            OnDemandConnection database,
            Tally tally) {
        this.run = run;
        this.connector = connector;
        this.config = config;
        this.topics = topics;
        this.database = database;
        this.tally = tally;
        this.search = new TopicSearch(run, topics, tally);
        this.absentRows = new AbsentRows(connector, search, tally);
    }

    /** Collects the rows, and checks them at once if there are too many to hold. */
    void add(OutboxReader outbox, List<OutboxEvent> page) {
        run.rate.acquire(page.size());
        for (OutboxEvent event : page) {
            if (event.id().isEmpty()) {
                absentRows.countWithoutId(outbox, event);
            } else {
                search.sought.put(event.id(), event);
            }
        }
        run.report.progress("Reading " + outbox.table, tally.total() + search.sought.size(), Long.MAX_VALUE);
        if (search.sought.size() >= MAX_SOUGHT) {
            checkAddedRows(outbox);
        }
    }

    /** Searches Kafka for the rows that were added since the last call, counts them, and forgets them. */
    void checkAddedRows(OutboxReader outbox) {
        if (search.sought.isEmpty()) {
            return;
        }
        Set<String> searchedTopics = search.begin(outbox.timeTolerance());
        boolean isAnySought = search.searchNew();
        // What the source has finished is settled before the last read, so that no row that is published meanwhile
        // looks missing.
        if (isAnySought && connector.kind() == ConnectorKind.POLLING_SOURCE) {
            keepPublishedRows();
        } else if (isAnySought && !debeziumLags) {
            // The search goes on during the wait, and ends the wait once it has found all rows.
            debeziumLags =
                    !new CatchUpWaiter(run, connector, database).awaitDebezium(searchedTopics, search::searchNew);
        }
        if (debeziumLags) {
            finishWhileDebeziumLags(outbox);
        } else {
            finishAfterCatchUp(outbox);
        }
        search.sought.clear();
    }

    private void finishWhileDebeziumLags(OutboxReader outbox) {
        search.searchLast(/* alsoOlder= */ false);
        if (run.mayRun(connector)) {
            search.sought.values().forEach(event -> absentRows.countWhileSourceLags(outbox, event));
            reportThatDebeziumMayWait();
        } else {
            // A source that lags because it doesn't run has yet to publish these rows.
            tally.add(Grade.PENDING, RowOutcome.WAITING, search.sought.size());
        }
    }

    /** The remaining rows should be in Kafka, so they are also sought before the point at which the search began. */
    private void finishAfterCatchUp(OutboxReader outbox) {
        search.searchLast(/* alsoOlder= */ true);
        search.sought.values().forEach(event -> absentRows.countAfterCatchUp(outbox, event));
        reportThatDebeziumMayWait();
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
     * Stops seeking the rows that the polling source hasn't set as published, because {@link OutboxCheck} counts those.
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

    void reportTopicsWithoutSink() {
        search.oldestFound.keySet().stream()
                .filter(topic -> !run.hasReader(topic) && !topic.equals(topics.quarantine()))
                .forEach(topic ->
                        tally.leaveOut("the processing of the topic " + topic + ", which no known sink reads"));
    }
}
