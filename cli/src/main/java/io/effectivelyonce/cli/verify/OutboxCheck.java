package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.connect.SourceDatabase;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.outbox.OutboxTopics.RowOutcome;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.verify.OutboxReader.OutboxEvent;
import io.effectivelyonce.cli.verify.Tally.Grade;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.OutboxInspector;
import io.effectivelyonce.source.OutboxStatus;
import io.effectivelyonce.source.config.RouterOptions;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.LeftAlone;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks that each outbox row of a period is in its topic, is in the quarantine topic, or is still waiting to be
 * published.
 *
 * <p>This class finds the outbox tables and reads their rows, and {@link PublicationCheck} searches for those rows in
 * Kafka. Both record their results in the {@link Tally}, where {@code tally.fail} fails the run, and
 * {@code tally.leaveOut} only reports what wasn't checked.
 *
 * <p>The <em>period</em> lasts from {@code since} until now, and an outbox's <em>period column</em> holds the timestamp
 * by which its rows are selected. The <em>router</em> is the transform whose options determine the topic and event ID
 * of a row's record.
 */
final class OutboxCheck {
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

    private final PublicationCheck publication;

    private OutboxCheck(Verification run, Connector connector, OnDemandConnection database, Tally tally) {
        this.run = run;
        this.connector = connector;
        this.config = run.cluster.worker().resolve(connector.config());
        this.topics = new OutboxTopics(connector, run.cluster);
        this.database = database;
        this.tally = tally;
        this.polled = connector.kind() == ConnectorKind.POLLING_SOURCE;
        this.publication = new PublicationCheck(run, connector, config, topics, database, tally);
    }

    /** Returns whether an outbox could be read. */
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
        FallingVersionCheck.run(run, new OutboxTopics(connector, run.cluster), since, tally);
        ConnectionConfig login = known.get();
        try (OnDemandConnection database = new OnDemandConnection(login)) {
            OutboxCheck check = new OutboxCheck(run, connector, database, tally);
            List<OutboxReader> outboxes =
                    check.polled ? check.polledTable(login.database()) : check.capturedTables(login.database());
            if (!outboxes.isEmpty()) {
                check.check(outboxes, since);
            }
            return !outboxes.isEmpty();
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
            tally.leaveOut("single rows that were written before the period and marked as published in it");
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
            throw new CommandException(INCLUDED + " specifies no outbox");
        }
        // A Connect predicate may distinguish the outbox from the other tables, but the CLI doesn't evaluate it.
        // Instead, each table that has the router's column for the topic counts as an outbox.
        boolean needsPredicate = names.size() > 1 && router.containsKey("predicate") && !router.containsKey(INCLUDED);
        List<OutboxReader> readers = names.stream()
                .map(name -> new SqlTable(database, name))
                .filter(table -> !needsPredicate
                        || OutboxReader.routeColumn(router, table).isPresent())
                .map(table -> new OutboxReader(router, table, Optional.empty()))
                .toList();
        if (readers.isEmpty()) {
            String transform = RawOptions.list(config, "transforms").get(0);
            tally.leaveOut(
                    "its rows, because only a predicate distinguishes the outbox from its other tables; set transforms."
                            + transform + "." + INCLUDED + " to the outbox");
        }
        BinaryColumnCheck bytes = new BinaryColumnCheck(
                new Settings(connector, run.cluster.worker()), new RouterOptions("", router), tally);
        readers.forEach(reader -> bytes.check(reader.table));
        return readers;
    }

    private void check(List<OutboxReader> outboxes, Instant since) {
        // The samples are the period's first record in each partition. Their rows show where the check must start, and
        // whether rows have been deleted.
        FirstRecordSamples samples = new FirstRecordSamples(run, connector, topics, since);
        if (samples.isEmpty() && !run.mayRun(connector)) {
            tally.fail("the rows from before the period", "It doesn't run, and has published nothing in the period");
        }
        boolean hasOlderRows = false;
        for (OutboxReader outbox : outboxes) {
            List<OutboxEvent> sampleRows = samples.lookUpRows(outbox);
            sampleRows.forEach(row -> reportIfWithoutTime(outbox, row));
            Instant start = startOfCheck(since, sampleRows);
            outbox.read(start, page -> {
                samples.match(page);
                publication.add(outbox, page);
            });
            hasOlderRows |= outbox.hasRowBefore(start);
            publication.checkAddedRows(outbox);
        }
        if (polled) {
            countUnpublished(since);
        }
        publication.reportTopicsWithoutSink();

        boolean hasCountedRows = tally.total() > 0;
        if (hasOlderRows && hasCountedRows) {
            // Such an outbox is taken to keep its rows for the whole period, even if the row of a sample is gone.
            return;
        }
        if (samples.isAnyRowDeleted()) {
            failForDeletedRows();
        } else if (!hasOlderRows && !hasCountedRows) {
            tally.leaveOut("rows that were deleted, as the outbox has none of the period or before it");
        }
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
            tally.fail("the rows without a timestamp", "New rows of " + outbox.table + " have no " + column);
        }
    }

    private void failForDeletedRows() {
        String why = "Its topics have events of the period whose rows are gone, so a lost event would leave no trace."
                + " Keep rows for longer than the period, or specify only the other connectors";
        tally.fail("the rows that were deleted", why);
    }

    /** Counts the rows that the polling source hasn't set as published, which the search in Kafka leaves out. */
    private void countUnpublished(Instant since) {
        try (OutboxInspector outbox = OutboxInspector.open(config)) {
            OutboxStatus status = outbox.status();
            tally.add(Grade.PENDING, RowOutcome.WAITING, status.unpublished());
            status.leftAlone().ifPresent(this::countNeitherWaitingNorPublished);
            Optional<Duration> maxWait = status.oldest();
            Duration period = Duration.between(since, Instant.now());
            if (maxWait.isPresent() && maxWait.get().compareTo(period) > 0) {
                String why = status.line() + "; see: " + PrintedCommand.of("status", connector.name());
                tally.fail("rows that have waited for longer than the period", why);
            }
        } catch (SQLException e) {
            throw new CommandException("its waiting rows can't be counted (SQLSTATE " + e.getSQLState() + ")");
        }
    }

    private void countNeitherWaitingNorPublished(LeftAlone rows) {
        tally.add(Grade.PENDING, RowOutcome.NOT_PENDING, rows.rows().orElse(0));
        tally.leaveOut("rows that are neither pending nor published, which status explains");
        // These rows look pending, but the source doesn't send them, because their published column has a value.
        if (rows.heldByPublishedColumn() > 0) {
            tally.fail("pending rows whose published column is set", rows.text());
        }
    }
}
