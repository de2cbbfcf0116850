package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.DebeziumLogin;
import io.effectivelyonce.cli.kafka.Retention;
import io.effectivelyonce.cli.outbox.Outboxes;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.OptionText;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.Database;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.source.OutboxInspector;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.RowState;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Accounts for the rows that an outbox still has: each is in its topic, in the quarantine, or waits. */
final class OutboxCheck {
    /** The rows that are held in memory for one search of the topics. */
    private static final int CHUNK = 200_000;

    private static final String POSTGRES_TABLES = """
            SELECT nspname::text, relname::text FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
            WHERE relkind IN ('r', 'p') AND NOT relispartition""";
    private static final String MYSQL_TABLES =
            "SELECT table_schema, table_name FROM information_schema.tables WHERE table_type = 'BASE TABLE'";

    private final Verification run;
    private final Connector connector;
    private final Map<String, String> config;
    private final OnDemandConnection database;
    private final Account account;
    private final Map<String, OutboxEvents.OutboxEvent> chunk = new LinkedHashMap<>();
    /** A mark doesn't say who set it, so the source is known to have run only since the oldest row that is in Kafka. */
    private Instant oldestFound = Instant.MAX;

    private long read;
    private boolean sourceLags;
    private boolean sourceRuns;

    private OutboxCheck(
            Verification run,
            Connector connector,
            Map<String, String> config,
            OnDemandConnection database,
            Account account) {
        this.run = run;
        this.connector = connector;
        this.config = config;
        this.database = database;
        this.account = account;
    }

    static boolean isFor(Connector connector) {
        return Outboxes.isPolled(connector) || router(connector.config()).isPresent();
    }

    private static Optional<String> router(Map<String, String> config) {
        return OptionText.list(config, "transforms").stream()
                .filter(name ->
                        OptionText.text(config, "transforms." + name + ".type").endsWith("EventRouter"))
                .findFirst();
    }

    static void run(Verification run, Connector connector, Instant since, Account account) {
        Map<String, String> config = run.cluster.worker().resolve(connector.config());
        if (router(config).isEmpty() || OptionText.list(config, "transforms").size() > 1) {
            throw new CommandException(
                    "rows can be followed into topics only if an outbox router is the only transform");
        }
        Map<String, String> router =
                ConfigFiles.under("transforms." + router(config).get() + ".", config);
        ConnectionConfig login = Outboxes.isPolled(connector)
                ? SourceConfig.of(config).connection()
                : DebeziumLogin.of(connector.className(), config)
                        .orElseThrow(() -> new CommandException("only PostgreSQL, MySQL and MariaDB can be read"));
        try (OnDemandConnection database = new OnDemandConnection(login)) {
            OutboxCheck check = new OutboxCheck(run, connector, config, database, account);
            for (TableName name : check.tables(router, login.database())) {
                check.check(new SqlTable(database, name), router, since);
            }
            if (check.read == 0) {
                account.note("The outbox keeps no rows, so nothing can be compared with its topics");
            }
        }
    }

    private List<TableName> tables(Map<String, String> router, Database kind) {
        if (Outboxes.isPolled(connector)) {
            return List.of(kind.tableName(OptionText.text(config, "table.name")));
        }
        List<List<String>> lists = Stream.of(config, router)
                .map(options -> OptionText.list(options, "table.include.list"))
                .filter(list -> !list.isEmpty())
                .toList();
        String sql = kind.identifiers() == IdentifierSyntax.POSTGRES ? POSTGRES_TABLES : MYSQL_TABLES;
        List<TableName> tables = database
                .run(
                        "listing the tables",
                        connection -> Sql.query(
                                connection,
                                sql,
                                row -> new TableName(List.of(row.getString(1), row.getString(2)), kind.identifiers())))
                .stream()
                .filter(table -> !lists.isEmpty()
                        && lists.stream().allMatch(list -> FollowedTable.matches(list, table.toString())))
                .toList();
        if (tables.isEmpty()) {
            throw new CommandException("table.include.list names no outbox");
        }
        return tables;
    }

    private void check(SqlTable table, Map<String, String> router, Instant since) {
        OutboxEvents events = new OutboxEvents(router, table, laterTimes());
        List<SqlTable.Column> primaryKey = table.primaryKey();
        long size = table.size();
        table.pages(primaryKey.isEmpty() ? events.columns().subList(0, 1) : primaryKey, events.columns(), page -> {
            run.rate.take(page.size());
            page.stream()
                    .map(events::of)
                    .filter(event -> !event.isBefore(since))
                    .forEach(event -> seek(table, event));
            read += page.size();
            run.report.progress("Reading " + table, read, Math.max(size, read + 1));
            if (chunk.size() >= CHUNK) {
                settle(table, events);
            }
        });
        settle(table, events);
    }

    private void seek(SqlTable table, OutboxEvents.OutboxEvent event) {
        if (event.id().isEmpty()) {
            cannotKnow(table, event, "it has no event id to look for", "let --since begin after ids were added");
        } else {
            chunk.put(event.id(), event);
        }
    }

    /** A polled row can be published long after it was written. */
    private List<String> laterTimes() {
        if (!Outboxes.isPolled(connector)) {
            return List.of();
        }
        SourceConfig source = SourceConfig.of(config);
        return Stream.concat(source.publishedColumn().stream(), source.dueColumn().stream())
                .toList();
    }

    /** Whether the source is done with a row is asked before the last search, so that what it publishes meanwhile isn't missed. */
    private void settle(SqlTable table, OutboxEvents events) {
        if (chunk.isEmpty()) {
            return;
        }
        TopicSearch search = new TopicSearch(run, chunk, events.quarantine(), account);
        if (!chunk.isEmpty() && Outboxes.isPolled(connector)) {
            keepMarked();
        } else if (!chunk.isEmpty() && !sourceLags) {
            sourceLags = !new ChangeLog(run, connector, database).awaitPassing(search.topics, search::searchAgain);
            sourceRuns = run.mayRun(connector);
        }
        search.searchLast();
        oldestFound = Collections.min(List.of(oldestFound, search.oldestFound));
        Map<String, Optional<Retention>> forgetful = new HashMap<>();
        chunk.values().forEach(event -> absent(table, event, forgetful));
        chunk.clear();
    }

    private void keepMarked() {
        List<String> ids = List.copyOf(chunk.keySet());
        Set<String> marked = new HashSet<>();
        try (OutboxInspector outbox = OutboxInspector.open(config)) {
            for (int from = 0; from < ids.size(); from += SqlTable.PAGE) {
                outbox.withIds(ids.subList(from, Math.min(ids.size(), from + SqlTable.PAGE)), row -> {
                    if (row.state() == RowState.MARKED) {
                        marked.add(row.id());
                    } else if (row.state() == RowState.EXCLUDED && chunk.remove(row.id()) != null) {
                        account.add(Outcome.FILTERED, 1);
                    }
                });
            }
        } catch (SQLException e) {
            throw new CommandException("the marks of its rows can't be read (SQLSTATE " + e.getSQLState() + ")");
        }
        // a row that is gone was published and removed meanwhile
        account.add(Outcome.WAITING, chunk.size() - marked.size());
        chunk.keySet().retainAll(marked);
    }

    private void absent(SqlTable table, OutboxEvents.OutboxEvent event, Map<String, Optional<Retention>> forgetful) {
        String absent = "it is not in " + event.topic();
        if (sourceLags && !sourceRuns) {
            account.add(Outcome.WAITING, 1);
        } else if (sourceLags) {
            cannotKnow(
                    table, event, absent + ", and the source hasn't caught up", "effectively-once status " + connector);
        } else if (forgetful
                .computeIfAbsent(event.topic(), this::removing)
                .filter(retention ->
                        retention.compacts() || !retention.reaches(event.time().orElse(Instant.EPOCH)))
                .isPresent()) {
            String remedy = event.time().isPresent()
                    ? "begin later with --since"
                    : "give the outbox a column created_at, or delete rows before Kafka removes their records";
            cannotKnow(table, event, absent + ", which may have removed it", remedy);
        } else if (!Outboxes.isPolled(connector)) {
            String remedy = "delete the row and insert it again, with the same id";
            add(Outcome.MISSING, table, event, absent + ", though the source has passed it", remedy);
        } else if (event.latest().orElse(Instant.MIN).isBefore(oldestFound)) {
            String remedy = "let --since begin after the switch; if there was no such relay, clear the row's mark";
            cannotKnow(table, event, absent + ", nor is an older row, so an earlier relay may have marked it", remedy);
        } else {
            String remedy = "unless it was given up on purpose, clear the row's mark and reset any status";
            add(Outcome.MISSING, table, event, absent + ", though it is marked as published", remedy);
        }
    }

    private void cannotKnow(SqlTable table, OutboxEvents.OutboxEvent event, String why, String remedy) {
        add(Outcome.CANNOT_KNOW, table, event, why, remedy);
    }

    private void add(Outcome outcome, SqlTable table, OutboxEvents.OutboxEvent event, String why, String remedy) {
        Optional<String> id = Optional.of(event.id()).filter(text -> !text.isEmpty());
        account.add(outcome, 1, () -> new Account.Example(table.toString(), id, why, remedy, Map.of()));
    }

    /** The retention of a topic that may have removed records. One that can't be read counts as the worst. */
    private Optional<Retention> removing(String topic) {
        Connector reading = ChangeLog.reading(true);
        if (!run.cluster.admin(reading).topics().contains(topic)) {
            return Optional.empty();
        }
        boolean trimmed =
                run.cluster.reader(reading).ranges(List.of(topic)).stream().anyMatch(range -> range.from() > 0);
        return Optional.of(Retention.of(topic, run.cluster.admin(reading))
                        .orElse(new Retention(Optional.empty(), true, true)))
                .filter(retention -> trimmed || retention.compacts());
    }
}
