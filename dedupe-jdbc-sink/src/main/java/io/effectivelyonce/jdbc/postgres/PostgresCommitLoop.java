package io.effectivelyonce.jdbc.postgres;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.change.PlannedChange;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.dialect.CommitLoop;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.postgres.claims.PostgresOffsetsTable;
import io.effectivelyonce.jdbc.postgres.claims.PostgresTransactionStarter;
import io.effectivelyonce.jdbc.postgres.encoding.ValueEncoder;
import io.effectivelyonce.jdbc.postgres.statement.PostgresStatements;
import io.effectivelyonce.jdbc.postgres.statement.StatementBranch;
import io.effectivelyonce.jdbc.postgres.statement.StatementBranch.Execution;
import io.effectivelyonce.jdbc.postgres.table.CommitLoopRowStatements;
import io.effectivelyonce.jdbc.statement.RunOrder;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.postgresql.PGStatement;

/**
 * Commits events one by one in a DO block. One message carries all steps, so that they reach the same server connection
 * even behind a pooler. This is the whole message, abridged, for two events that delete the rows 17 and 18. The
 * variables lack their prefix "loop", and the claims and usual settings are left out:
 *
 * <pre>{@code
 * -- sql(): A block has no parameters, and can't commit inside a client's transaction.
 * SELECT set_config('effectively_once.loop', '{HEAD, 0,17,commit, 0,18,commit, end}');
 * COMMIT;                                                     -- synchronous_commit is off
 * DO DECLARE                                                  -- one statement_timeout covers the whole block
 *     input text[] := current_setting('effectively_once.loop');
 *     at int; end timestamptz := clock_timestamp() + '0.1 s';
 *     total int := input[1]; commits int := 0;
 * BEGIN
 *     -- firstTransaction(): A pooler's next client must not find the input.
 *     PERFORM set_config('effectively_once.loop', '');
 *     COMMIT;                                                 -- synchronous_commit is off
 *     -- transactionPerEvent()
 *     at := 7;
 *     WHILE commits < total AND clock_timestamp() < end LOOP
 *         LOOP CASE input[at]
 *             WHEN 'commit' THEN EXIT;
 *             WHEN '0' THEN DELETE FROM t WHERE id = input[at + 1]; at := at + 2;
 *         END CASE; END LOOP;
 *         COMMIT AND CHAIN;                                   -- synchronous_commit is off
 *         commits := commits + 1; at := at + 1;
 *     END LOOP;
 *     ROLLBACK AND CHAIN;
 *     -- lastTransaction()
 *     INSERT INTO offsets OFFSETS ON CONFLICT DO UPDATE ... WHERE the offset rises;
 *     PERFORM set_config('effectively_once.loop', commits);
 * END;
 * SELECT current_setting('effectively_once.loop');            -- synchronous_commit is not off
 * }</pre>
 *
 * <p>The end of the message commits the last transaction. That commit flushes the write-ahead log, with all earlier
 * commits, and waits for a synchronous standby. Even an offset that doesn't advance locks its row, and that lock causes
 * the flush too. If the events may send notifications, each event's own commit waits for the flush instead.
 *
 * <p>After a failure, the sink has to find out which events were committed. Their claims show that. A sink without
 * claims instead raises a loop counter (see {@code LoopCounters}) with each event. {@link CommitLoopClaims} supplies
 * the claim or the counter's UPDATE as one of the event's statements. That UPDATE expects an even value, so an odd
 * value makes it miss its row, which stops a running loop.
 *
 * <p>The block catches no errors, because that would put each event into a subtransaction, which triggers could notice.
 *
 * <p>Each event uses a transaction ID, so autovacuum has to freeze tables more often. A sink without claims slows down
 * while a backup or another long transaction holds a snapshot.
 */
final class PostgresCommitLoop implements CommitLoop {
    /** Takes a lock that all tasks of the consumer share, so that events with several statements can't deadlock. */
    private static final StatementBranch LOCK_CONSUMER = StatementBranch.internal(
            "PERFORM " + PostgresTransactionStarter.CONSUMER_LOCK.replace("?", StatementBranch.variable(0)),
            /* parameters= */ 1,
            StatementConfig.ExpectedRows.ANY);

    private static final String TIMEOUT = "statement_timeout";

    /** The results of the message's first SELECT, its COMMIT and its DO precede the number of committed events. */
    private static final int RESULTS_BEFORE_COUNT = 3;

    /**
     * Limits the distinct statements in one block, because the block tries its branches one after the other. Records
     * without a schema may each need a different statement.
     */
    private static final int MAX_BRANCHES = 100;

    private final Connection connection;
    private final JdbcSinkConfig config;
    private final PostgresTransactionStarter starter;
    private final PostgresStatements statements;
    private final PostgresOffsetsTable offsetsTable;
    private final CommitLoopClaims claims;
    private final ReplicaRoleScope replicaRole;

    PostgresCommitLoop(
            Connection connection,
            JdbcSinkConfig config,
            PostgresTransactionStarter starter,
            PostgresStatements statements,
            ReplicaRoleScope replicaRole) {
        this.connection = connection;
        this.config = config;
        this.starter = starter;
        this.statements = statements;
        this.offsetsTable = new PostgresOffsetsTable(config.offsets().orElseThrow());
        this.claims = new CommitLoopClaims(config, starter.claimsLayout());
        this.replicaRole = replicaRole;
    }

    @Override
    public void startLoopCounters(Set<TopicPartition> rows, long value) throws DatabaseException {
        writeLoopCounters(rows, value, "excluded.next_offset");
    }

    @Override
    public Map<TopicPartition, Long> stopLoopCounters(Set<TopicPartition> rows) throws DatabaseException {
        // Setting the lowest bit makes an existing counter odd. A missing one is inserted as 1.
        return writeLoopCounters(rows, 1, "held.next_offset | 1");
    }

    /** @param ifPresent the SQL for the new value of an existing row, which it calls {@code held} */
    private Map<TopicPartition, Long> writeLoopCounters(Set<TopicPartition> rows, long value, String ifPresent)
            throws DatabaseException {
        try {
            return offsetsTable.writeLoopCounters(connection, rows, value, ifPresent);
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "storing the loop counters", e);
        }
    }

    @Override
    public int commitEach(
            List<Event> events, List<OffsetUpdates.Bound> offsets, boolean takesTurns, boolean flushesEach)
            throws DatabaseException {
        Map<StatementBranch, Integer> labels = new LinkedHashMap<>();
        Optional<CommitLoopRowStatements> rows = config.table().map(CommitLoopRowStatements::new);
        StringBuilder input = new StringBuilder();
        int eventCount = 0;
        try {
            while (eventCount < events.size()
                    && input.length() < StatementBranch.MAX_CHARACTERS
                    && labels.size() < MAX_BRANCHES
                    && fitsMessage(events.get(eventCount))) {
                appendEvent(executions(events.get(eventCount), rows, takesTurns), input, labels);
                eventCount++;
            }
        } catch (RecordException invalid) {
            // The message ends before this event. The error occurs again when the event is written alone, and is
            // reported then.
        }
        try (PreparedStatement message = connection.prepareStatement(sql(labels, flushesEach))) {
            // With a statement prepared on the server whose result size is unknown, the driver would split the message
            // in two.
            message.unwrap(PGStatement.class).setPrepareThreshold(0);
            message.setFetchSize(ConnectionFactory.ALL_ROWS);
            message.setString(
                    1, head(eventCount, offsets).append(input).append("end}").toString());
            message.execute();
            for (int skipped = 0; skipped < RESULTS_BEFORE_COUNT; skipped++) {
                message.getMoreResults();
            }
            try (ResultSet commits = message.getResultSet()) {
                commits.next();
                return commits.getInt(1);
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "the loop of events on the server", e);
        }
    }

    /** An event that must be encoded in parts ends the message, and is then written in an ordinary transaction. */
    private static boolean fitsMessage(Event event) {
        return !(event.change() instanceof PlannedChange.Executions planned)
                || RunOrder.fittingMemory(planned.runs()).size() == 1;
    }

    /**
     * Appends an event to the block's input, such as {@code 0,17,commit,}: for each execution the label of its
     * statement and its arguments, and then the label "commit". A statement that has no label yet gets the next number.
     */
    private static void appendEvent(
            List<Execution> executions, StringBuilder input, Map<StatementBranch, Integer> labels) {
        for (Execution execution : executions) {
            execution.appendTo(input, labels.computeIfAbsent(execution.statement(), first -> labels.size()));
        }
        input.append("commit,");
    }

    private List<Execution> executions(Event event, Optional<CommitLoopRowStatements> rows, boolean takesTurns) {
        List<Execution> executions = new ArrayList<>();
        if (takesTurns
                && event.change() instanceof PlannedChange.Executions planned
                && planned.runs().size() > 1) {
            executions.add(
                    LOCK_CONSUMER.with(List.of(config.offsets().orElseThrow().consumer())));
        }
        executions.addAll(claims.of(event));
        if (event.change() instanceof PlannedChange.Executions planned) {
            executions.addAll(statements.inLoop(planned.runs()));
        } else if (event.change() instanceof PlannedChange.Row row) {
            executions.addAll(rows.orElseThrow().of(row.plan()));
        }
        return executions;
    }

    /**
     * Selects the offsets to store from the elements 2 to 6 of {@link #head}. Each partition gets the offset of its
     * first record that the loop has not reached. For that, each <em>bound</em> is an upper limit for a partition's
     * offset, which applies unless the loop has committed at least {@code commits} events.
     */
    private static final String OFFSETS = """
            SELECT "loop input"[2], topic, partition, min(next_offset)
            FROM unnest("loop input"[3]::text[], "loop input"[4]::int[], "loop input"[5]::bigint[], "loop input"[6]::int[])
                AS bound (topic, partition, next_offset, commits)
            WHERE commits > "loop commits" GROUP BY topic, partition""";

    /**
     * Returns the six leading elements of the block's input and a comma, so the first event begins at position 7. They
     * are [1] the number of events, [2] the consumer, and one array each for the bounds' [3] topics, [4] partitions,
     * [5] offsets and [6] commits.
     */
    private StringBuilder head(int eventCount, List<OffsetUpdates.Bound> offsets) {
        StringBuilder head = new StringBuilder("{").append(eventCount).append(',');
        ValueEncoder.element(config.offsets().orElseThrow().consumer(), head);
        List<Function<OffsetUpdates.Bound, Object>> columns = List.of(
                bound -> bound.row().topic(),
                bound -> bound.row().partition(),
                OffsetUpdates.Bound::offset,
                OffsetUpdates.Bound::commits);
        for (Function<OffsetUpdates.Bound, Object> column : columns) {
            StringBuilder array = new StringBuilder("{");
            for (OffsetUpdates.Bound bound : offsets) {
                ValueEncoder.element(column.apply(bound).toString(), array.append(array.length() > 1 ? "," : ""));
            }
            ValueEncoder.element(array.append('}').toString(), head.append(','));
        }
        return head.append(',');
    }

    /**
     * Returns the message that the class comment shows. The <em>usual settings</em> are those that an ordinary
     * transaction applies. They contain {@code statement_timeout} only if the session has none. The server reads that
     * timeout only when the block begins, so such a session gets it just before the block, and the block's first
     * transaction resets it for later statements.
     */
    private String sql(Map<StatementBranch, Integer> labels, boolean flushesEach) {
        Map<String, String> usualSettings = starter.settings().byName();
        boolean setsSessionTimeout = usualSettings.containsKey(TIMEOUT);
        String block = StatementBranch.DECLARATIONS
                + firstTransaction(setsSessionTimeout)
                + transactionPerEvent(labels, usualSettings, flushesEach)
                + lastTransaction(usualSettings);
        return "SELECT set_config('effectively_once.loop', ?, false) IS NULL, "
                + set("synchronous_commit", "off", /* local= */ true)
                + (setsSessionTimeout ? ", " + set(TIMEOUT, usualSettings.get(TIMEOUT), /* local= */ false) : "")
                + "; COMMIT; DO "
                + StatementBranch.quoted(block) + "; SELECT current_setting('effectively_once.loop')::int";
    }

    /**
     * Ends the declarations and clears the input's setting. Behind a pooler, it sets the replica role if there is one.
     */
    private String firstTransaction(boolean setsSessionTimeout) {
        String resetTimeout = setsSessionTimeout ? ", " + set(TIMEOUT, "0", /* local= */ false) : "";
        return """
                    "loop total" int := "loop input"[1];
                    "loop commits" int := 0;
                    "loop settings" text;
                BEGIN
                    PERFORM set_config('effectively_once.loop', '', false), set_config('synchronous_commit', 'off', true)%s;
                    %s
                    COMMIT;
                """.formatted(resetTimeout, replicaRole.beforeLoop());
    }

    /**
     * Commits each event with the usual settings, but without two timeouts, and normally with
     * {@code synchronous_commit} off. The final ROLLBACK undoes the part of an event after which a branch has exited,
     * or else ends an empty transaction.
     */
    private static String transactionPerEvent(
            Map<StatementBranch, Integer> labels, Map<String, String> usualSettings, boolean flushesEach) {
        Map<String, String> settings = new LinkedHashMap<>(usualSettings);
        settings.keySet().removeAll(List.of(TIMEOUT, "idle_in_transaction_session_timeout"));
        if (!flushesEach) {
            settings.put("synchronous_commit", "off");
        }
        return """
                    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
                    "loop at" := 7;
                    <<"loop events">>
                    WHILE "loop commits" < "loop total" AND clock_timestamp() < "loop end" LOOP
                        "loop settings" := %s;
                        LOOP
                            CASE "loop input"["loop at"]
                            WHEN 'commit' THEN EXIT;
                            %s
                            END CASE;
                        END LOOP;
                        COMMIT AND CHAIN;
                        "loop commits" := "loop commits" + 1;
                        "loop at" := "loop at" + 1;
                    END LOOP;
                    ROLLBACK AND CHAIN;
                """.formatted(setAll(settings), branches(labels));
    }

    /**
     * Returns a {@code WHEN 'label' THEN} for each statement, which runs it and moves {@code "loop at"} past its
     * arguments. If the statement affects an unexpected number of rows, the branch exits {@code "loop events"}.
     */
    private static String branches(Map<StatementBranch, Integer> labels) {
        return labels.entrySet().stream()
                .map(branch -> branch.getKey().checking(branch.getValue()))
                .collect(Collectors.joining());
    }

    /** Stores the offsets with the usual settings, and leaves the number of committed events for the last SELECT. */
    private String lastTransaction(Map<String, String> usualSettings) {
        return """
                    %s
                    "loop settings" := %s;
                    %s;
                    PERFORM set_config('effectively_once.loop', "loop commits"::text, true);
                END""".formatted(replicaRole.afterLoop(), setAll(usualSettings), offsetsTable.raise(OFFSETS));
    }

    /** Returns one expression that applies all settings. The block assigns it to a variable only to evaluate it. */
    private static String setAll(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(setting -> set(setting.getKey(), setting.getValue(), /* local= */ true))
                .collect(Collectors.joining(" || "));
    }

    private static String set(String name, String value, boolean local) {
        return "set_config('" + name + "', '" + value + "', " + local + ")";
    }
}
