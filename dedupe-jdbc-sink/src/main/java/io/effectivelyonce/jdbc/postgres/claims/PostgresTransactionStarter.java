package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.claims.ClaimsLayout;
import io.effectivelyonce.jdbc.claims.IdColumnCheck;
import io.effectivelyonce.jdbc.claims.TransactionStarter;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.sink.event.EventId;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Begins a PostgreSQL transaction: applies the settings, stores offsets, claims events and reads the retention cutoff.
 * Everything is sent as one message, because a transaction pooler could pass separate messages to different server
 * connections.
 */
public final class PostgresTransactionStarter implements TransactionStarter {
    /**
     * Makes the server check deferrable constraints after each statement of a batch. If they were checked at commit, an
     * event could be accepted only because of a later event in its batch, or make the whole batch fail. An event that
     * violates a constraint only temporarily therefore fails in a batch. That event is then written alone, in a
     * transaction that checks the constraints at commit.
     */
    private static final String CONSTRAINTS_IMMEDIATE = "; SET CONSTRAINTS ALL IMMEDIATE";

    /**
     * Tasks that lock the same rows could give way to each other again and again, and even their single events can
     * deadlock if each changes several rows. After a batch has given way, its connection therefore takes this lock
     * before any other, so that the affected tasks take turns. The placeholder stands for the consumer.
     *
     * <p>Only the statement timeout limits the wait for a turn. The batches of the other tasks may take longer than
     * {@code lock_timeout}, and that is no outage.
     */
    public static final String CONSUMER_LOCK = """
            set_config('lock_timeout', '0', true),
            pg_advisory_xact_lock(hashtextextended('effectively once batches ' || ?, 0)),
            set_config('lock_timeout', usual, true) FROM current_setting('lock_timeout') AS usual""";

    private static final int BATCHES_IN_TURNS = 100;

    /** The first batch in its turn can still meet a task that doesn't take turns yet. */
    private static final int TRIES_IN_TURNS = 2;

    private final Connection connection;
    private final LockTimeout lockTimeout;
    private final TransactionSettings settings;
    private final Optional<ClaimsConfig> claims;
    private final Optional<PostgresClaimsTable> claimsTable;
    private final Optional<ClaimsLayout> layout;
    private final Optional<IdColumnCheck> idCheck;
    private final Optional<DailyPartitions> partitions;
    private final Optional<PostgresOffsetsTable> offsetsTable;
    private final Map<String, PreparedStatement> prepared;
    private final boolean writes;
    private final String consumer;
    private int lockedBatchesLeft;
    private long timesGivenWay;

    public PostgresTransactionStarter(
            Connection connection, JdbcSinkConfig config, Map<String, String> moreSettings, LockTimeout lockTimeout)
            throws SQLException {
        this.connection = connection;
        this.lockTimeout = lockTimeout;
        this.settings = new TransactionSettings(connection, config.timeZone(), moreSettings);
        this.claims = config.claims();
        this.claimsTable = claims.map(PostgresClaimsTable::new);
        this.layout = claimsTable.isPresent() ? Optional.of(claimsTable.get().layout(connection)) : Optional.empty();
        this.idCheck = layout.map(columns -> new IdColumnCheck(claimsTable.orElseThrow(), connection, columns));
        this.partitions = claims.filter(ClaimsConfig::daily).map(one -> new DailyPartitions(one.table()));
        this.offsetsTable = config.offsets().map(PostgresOffsetsTable::new);
        this.prepared = new HashMap<>();
        this.writes = true;
        this.consumer = claims.map(ClaimsConfig::consumer)
                .or(() -> config.offsets().map(OffsetsConfig::consumer))
                .orElse("");
    }

    private PostgresTransactionStarter(PostgresTransactionStarter writing) {
        this.connection = writing.connection;
        this.lockTimeout = writing.lockTimeout;
        this.settings = writing.settings;
        this.claims = writing.claims;
        this.claimsTable = writing.claimsTable;
        this.layout = writing.layout;
        this.idCheck = writing.idCheck;
        this.partitions = writing.partitions;
        this.offsetsTable = writing.offsetsTable;
        this.prepared = writing.prepared;
        this.writes = false;
        this.consumer = writing.consumer;
    }

    /**
     * Returns an instance that only reads offsets and claims. For that instance, an id that has no claim counts as new.
     */
    public TransactionStarter withoutWrites() {
        return new PostgresTransactionStarter(this);
    }

    public TransactionSettings settings() {
        return settings;
    }

    /** Returns the layout that the claims table had when the session began, or nothing if events are not claimed. */
    public Optional<ClaimsLayout> claimsLayout() {
        return layout;
    }

    @Override
    public void requireStorable(Collection<EventId> ids) throws SQLException {
        idCheck.orElseThrow().requireStorable(ids);
    }

    @Override
    public void createPartitions(Collection<LocalDate> days) throws DatabaseException {
        if (partitions.isEmpty()) {
            return;
        }
        try {
            partitions.get().createMissing(connection, days);
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(
                    DatabaseKind.POSTGRES,
                    "adding a partition to claims table " + claims.orElseThrow().table(),
                    e);
        }
    }

    @Override
    public boolean givesWayAfter(DatabaseException error) {
        return error.reason() == FailureCause.DEADLOCK
                || (error.reason() == FailureCause.LOCK_TIMEOUT && lockTimeout.isShort());
    }

    @Override
    public boolean takeTurns() {
        timesGivenWay = takesTurns() ? timesGivenWay + 1 : 1;
        lockedBatchesLeft = BATCHES_IN_TURNS;
        return timesGivenWay <= TRIES_IN_TURNS;
    }

    public boolean takesTurns() {
        return lockedBatchesLeft > 0;
    }

    @Override
    public void rollback() throws SQLException {
        connection.rollback();
    }

    @Override
    public void begin(Optional<OffsetUpdates> offsets, boolean alone) throws DatabaseException {
        try {
            send(offsets, alone, "", List.of());
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "beginning the transaction", e);
        }
    }

    /**
     * Sends the statements that begin the transaction, and reads the previous content of the offsets table.
     *
     * @param claimsSql the statements that follow the one for the offsets, or an empty text
     */
    private MultiStatementResult send(
            Optional<OffsetUpdates> offsets, boolean alone, String claimsSql, List<Object> claimsArguments)
            throws SQLException {
        lockTimeout.reset();
        boolean locks = writes && !alone && takesTurns();
        String sql = settings.sql()
                + (locks ? "; SELECT " + CONSUMER_LOCK : "")
                + (writes && !alone ? CONSTRAINTS_IMMEDIATE : "")
                + offsetsTable.map(table -> "; " + table.update()).orElse("")
                + (claimsSql.isEmpty() ? "" : "; " + claimsSql);
        if (!prepared.containsKey(sql)) {
            PreparedStatement message = connection.prepareStatement(sql);
            message.setFetchSize(ConnectionFactory.ALL_ROWS);
            prepared.put(sql, message);
        }
        List<Object> arguments = new ArrayList<>();
        if (locks) {
            lockedBatchesLeft--;
            arguments.add(consumer);
        }
        if (offsets.isPresent()) {
            arguments.addAll(offsetsTable.orElseThrow().arguments(connection, offsets.get(), writes));
        }
        arguments.addAll(claimsArguments);
        Sql.bind(prepared.get(sql), arguments.toArray());
        MultiStatementResult results = new MultiStatementResult(prepared.get(sql));
        if (locks) {
            results.rows(lock -> {});
        }
        if (offsets.isPresent()) {
            results.rows(offsets.get()::read);
        }
        return results;
    }

    @Override
    public ClaimedIds claim(Optional<OffsetUpdates> offsets, Map<EventId, Optional<LocalDate>> ids, boolean alone)
            throws SQLException {
        PostgresClaimsTable table = claimsTable.orElseThrow();
        MultiStatementResult results = send(
                offsets,
                alone,
                writes ? table.claim(layout.orElseThrow()) : table.lookUpWithCutoff(),
                withCutoffQuery(ids));
        // The claim returns the ids that are new, and the lookup returns the ids that are not.
        Set<EventId> fresh = writes ? new HashSet<>() : new HashSet<>(ids.keySet());
        Consumer<EventId> returned = writes ? fresh::add : fresh::remove;
        results.rows(rows -> {
            while (rows.next()) {
                returned.accept(id(rows));
            }
        });
        return new ClaimedIds(Optional.of(fresh), cutoff(results));
    }

    @Override
    public Optional<ClaimedIds> insertAll(
            Optional<OffsetUpdates> offsets, Map<EventId, Optional<LocalDate>> ids, boolean alone) throws SQLException {
        if (!writes) {
            return Optional.of(claim(offsets, ids, alone));
        }
        MultiStatementResult results =
                send(offsets, alone, claimsTable.orElseThrow().claimAll(layout.orElseThrow()), withCutoffQuery(ids));
        int claimed = results.counts();
        Optional<LocalDate> cutoff = cutoff(results);
        return claimed == ids.size() ? Optional.of(new ClaimedIds(Optional.empty(), cutoff)) : Optional.empty();
    }

    @Override
    public Set<EventId> findClaimed(Map<EventId, Optional<LocalDate>> ids) throws SQLException {
        String lookUp = claimsTable.orElseThrow().lookUp();
        return new HashSet<>(
                Sql.query(connection, lookUp, this::id, arguments(ids).toArray()));
    }

    private EventId id(ResultSet row) throws SQLException {
        return claims.orElseThrow().type().parse(row.getString(1));
    }

    /**
     * Reads the retention cutoff from the results. The query for the cutoff follows the claims only if claims expire.
     */
    private Optional<LocalDate> cutoff(MultiStatementResult results) throws SQLException {
        List<LocalDate> cutoffs = new ArrayList<>();
        if (claims.orElseThrow().retention().isPresent()) {
            results.rows(rows -> {
                if (rows.next() && rows.getString(1) != null) {
                    cutoffs.add(LocalDate.parse(rows.getString(1)));
                }
            });
        }
        return cutoffs.stream().findFirst();
    }

    private List<Object> arguments(Map<EventId, Optional<LocalDate>> ids) throws SQLException {
        ClaimsConfig config = claims.orElseThrow();
        List<Object> arguments = new ArrayList<>();
        arguments.add(config.consumer());
        arguments.add(PostgresClaimsTable.array(connection, config.type(), ids.keySet()));
        if (config.retention().isPresent()) {
            arguments.add(connection.createArrayOf(
                    "int4",
                    ids.values().stream()
                            .map(day -> (int) day.orElseThrow().toEpochDay())
                            .toArray(Integer[]::new)));
        }
        return arguments;
    }

    /**
     * Returns the arguments of the claim statement, followed by the argument of the query for the retention cutoff if
     * claims expire.
     */
    private List<Object> withCutoffQuery(Map<EventId, Optional<LocalDate>> ids) throws SQLException {
        List<Object> arguments = arguments(ids);
        claims.filter(config -> config.retention().isPresent()).ifPresent(config -> arguments.add(config.consumer()));
        return arguments;
    }
}
