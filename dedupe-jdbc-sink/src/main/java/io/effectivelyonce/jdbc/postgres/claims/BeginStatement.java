package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.claims.TransactionStart;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.sink.event.EventId;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Begins a transaction: applies the settings, stores offsets, claims events and reads the retention cutoff. Everything is sent as one
 * message, because a transaction pooler could pass separate messages to different server connections.
 */
public final class BeginStatement implements TransactionStart {
    /**
     * READ COMMITTED, whatever the database's default is. At a higher level, a claim that waited for the same one of another transaction
     * would fail instead of finding it.
     */
    private static final String ISOLATION = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED";

    /**
     * Returns each setting with its value, and with the value to which it has to be changed, if any. The timeouts end a transaction that hangs,
     * because its locks block the task that took over its partitions. A stricter timeout of the role or the server is kept. An existing
     * statement timeout is never lowered, because a statement that needs longer would never succeed. Without synchronous_commit, a crash
     * of the server could lose a transaction whose offsets were already committed to Kafka.
     */
    private static final String SETTINGS = """
            SELECT name, setting, CASE
                WHEN name = 'synchronous_commit' THEN CASE setting WHEN 'off' THEN 'on' END
                WHEN setting = '0' OR name <> 'statement_timeout' AND setting::bigint > most THEN most::text END
            FROM (VALUES ('lock_timeout', 10000), ('statement_timeout', 60000), ('idle_in_transaction_session_timeout', 60000),
                         ('synchronous_commit', NULL)) AS limits (name, most) JOIN pg_settings USING (name)
            ORDER BY name""";

    /**
     * Checks deferrable constraints after each statement. If they were checked at commit, an event could be accepted only because of a later
     * one in its batch, or make the whole batch fail. An event that violates a constraint temporarily fails in a batch. It is then written
     * alone, in a transaction that checks the constraints at commit.
     */
    private static final String CONSTRAINTS_IMMEDIATE = "; SET CONSTRAINTS ALL IMMEDIATE";

    private final Connection connection;
    private final Optional<ClaimsConfig> claims;
    private final Optional<DailyPartitions> partitions;
    private final Optional<PostgresOffsetsTable> offsetsTable;

    private Duration statementLimit = Duration.ZERO;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final String begin;
    private final Form forSeveral;
    private final Form forSingle;
    private final PreparedStatement forReading;

    public BeginStatement(Connection connection, JdbcSinkConfig config, Map<String, String> moreSettings)
            throws SQLException {
        this.connection = connection;
        this.claims = config.claims();
        this.partitions = claims.filter(ClaimsConfig::daily).map(one -> new DailyPartitions(one.table()));
        this.offsetsTable = config.offsets().map(PostgresOffsetsTable::new);
        settings.put("jit", "off");
        // notices aren't read while statements are sent, and a server that can't send them stops reading
        settings.put("client_min_messages", "error");
        settings.put("TimeZone", config.timeZone());
        Sql.forEach(connection, SETTINGS, this::addLimit);
        settings.putAll(moreSettings);
        this.begin = settings.entrySet().stream()
                .map(setting -> "; SET LOCAL " + setting.getKey() + " = '" + setting.getValue() + "'")
                .collect(Collectors.joining("", ISOLATION, ""));
        String move = offsetsTable.map(table -> "; " + table.update()).orElse("");
        this.forSeveral = form(begin + CONSTRAINTS_IMMEDIATE + move);
        this.forSingle = form(begin + move);
        this.forReading = prepared(begin
                + move
                + claims.map(one -> "; " + new PostgresClaimsTable(one).lookUpWithCutoff())
                        .orElse(""));
    }

    /** How long a statement may take before the server ends it. */
    public Duration statementLimit() {
        return statementLimit;
    }

    /** The statements with the settings of each transaction. */
    public String settings() {
        return begin;
    }

    /** The same by their names, without the isolation level. */
    public Map<String, String> localSettings() {
        return Collections.unmodifiableMap(settings);
    }

    private void addLimit(ResultSet row) throws SQLException {
        String name = row.getString(1);
        Optional.ofNullable(row.getString(3)).ifPresent(value -> settings.put(name, value));
        if (name.equals("statement_timeout")) {
            statementLimit = Duration.ofMillis(Long.parseLong(settings.getOrDefault(name, row.getString(2))));
        }
    }

    /**
     * The message in its two forms.
     *
     * @param careful without claims, or with claims that leave existing ones alone
     * @param optimistic with claims that fail if one is not new
     */
    private record Form(PreparedStatement careful, Optional<PreparedStatement> optimistic) {}

    private Form form(String settings) throws SQLException {
        Optional<PostgresClaimsTable> table = claims.map(PostgresClaimsTable::new);
        return new Form(
                prepared(table.map(one -> settings + "; " + one.claim()).orElse(settings)),
                table.isPresent()
                        ? Optional.of(prepared(settings + "; " + table.get().claimAll()))
                        : Optional.empty());
    }

    private PreparedStatement prepared(String sql) throws SQLException {
        PreparedStatement message = connection.prepareStatement(sql);
        message.setFetchSize(ConnectionFactory.ALL_ROWS);
        return message;
    }

    private Form of(boolean alone) {
        return alone ? forSingle : forSeveral;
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
    public void rollback() throws SQLException {
        connection.rollback();
    }

    @Override
    public void begin(Optional<OffsetUpdates> offsets, boolean alone) throws DatabaseException {
        beginWith(of(alone).careful(), offsets);
    }

    private void beginWith(PreparedStatement message, Optional<OffsetUpdates> offsets) throws DatabaseException {
        try {
            send(message, offsets, List.of());
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "beginning the transaction", e);
        }
    }

    /**
     * Sends the message, and reads the previous content of the offsets table.
     *
     * @param ofClaims the arguments that follow those of the offsets
     */
    private MultiStatementResult send(PreparedStatement message, Optional<OffsetUpdates> offsets, List<Object> ofClaims)
            throws SQLException {
        List<Object> arguments = new ArrayList<>();
        if (offsets.isPresent()) {
            arguments.addAll(offsetsTable.orElseThrow().arguments(connection, offsets.get(), message != forReading));
        }
        arguments.addAll(ofClaims);
        Sql.bind(message, arguments.toArray());
        MultiStatementResult results = new MultiStatementResult(message);
        if (offsets.isPresent()) {
            results.rows(offsets.get()::read);
        }
        return results;
    }

    @Override
    public ClaimedIds claim(Optional<OffsetUpdates> offsets, Map<EventId, Optional<LocalDate>> ids, boolean alone)
            throws SQLException {
        MultiStatementResult results = send(of(alone).careful(), offsets, withCutoffQuery(ids));
        Set<EventId> fresh = new HashSet<>();
        results.rows(rows -> {
            while (rows.next()) {
                fresh.add(id(rows));
            }
        });
        return new ClaimedIds(Optional.of(fresh), cutoff(results));
    }

    @Override
    public Optional<ClaimedIds> insertAll(
            Optional<OffsetUpdates> offsets, Map<EventId, Optional<LocalDate>> ids, boolean alone) throws SQLException {
        MultiStatementResult results = send(of(alone).optimistic().orElseThrow(), offsets, withCutoffQuery(ids));
        int claimed = results.counts();
        Optional<LocalDate> cutoff = cutoff(results);
        return claimed == ids.size() ? Optional.of(new ClaimedIds(Optional.empty(), cutoff)) : Optional.empty();
    }

    @Override
    public Set<EventId> findClaimed(Map<EventId, Optional<LocalDate>> ids) throws SQLException {
        String lookUp = new PostgresClaimsTable(claims.orElseThrow()).lookUp();
        return new HashSet<>(
                Sql.query(connection, lookUp, this::id, arguments(ids).toArray()));
    }

    private EventId id(ResultSet row) throws SQLException {
        return claims.orElseThrow().type().parse(row.getString(1));
    }

    /** Reads the retention cutoff, whose query follows the claims if they have a day. */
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

    /** The arguments of the claims, and of the query of the retention cutoff, which follows them if they have a day. */
    private List<Object> withCutoffQuery(Map<EventId, Optional<LocalDate>> ids) throws SQLException {
        List<Object> arguments = arguments(ids);
        claims.filter(config -> config.retention().isPresent()).ifPresent(config -> arguments.add(config.consumer()));
        return arguments;
    }

    /** Begins transactions that write neither offsets nor claims. An id that has no claim counts as new. */
    public TransactionStart withoutWrites() {
        return new Reading();
    }

    private final class Reading implements TransactionStart {
        @Override
        public void begin(Optional<OffsetUpdates> offsets, boolean alone) throws DatabaseException {
            beginWith(forReading, offsets);
        }

        @Override
        public ClaimedIds claim(Optional<OffsetUpdates> offsets, Map<EventId, Optional<LocalDate>> ids, boolean alone)
                throws SQLException {
            MultiStatementResult results = send(forReading, offsets, withCutoffQuery(ids));
            Set<EventId> fresh = new HashSet<>(ids.keySet());
            results.rows(rows -> {
                while (rows.next()) {
                    fresh.remove(id(rows));
                }
            });
            return new ClaimedIds(Optional.of(fresh), cutoff(results));
        }

        @Override
        public Optional<ClaimedIds> insertAll(
                Optional<OffsetUpdates> offsets, Map<EventId, Optional<LocalDate>> ids, boolean alone)
                throws SQLException {
            return Optional.of(claim(offsets, ids, alone));
        }

        @Override
        public Set<EventId> findClaimed(Map<EventId, Optional<LocalDate>> ids) throws SQLException {
            return BeginStatement.this.findClaimed(ids);
        }

        @Override
        public void createPartitions(Collection<LocalDate> days) throws DatabaseException {
            BeginStatement.this.createPartitions(days);
        }

        @Override
        public void rollback() throws SQLException {
            connection.rollback();
        }
    }
}
