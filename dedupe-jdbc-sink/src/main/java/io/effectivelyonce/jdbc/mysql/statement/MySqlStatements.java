package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.PacketLimit;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sharing.TransactionPerEvent;
import io.effectivelyonce.jdbc.statement.RunOrder;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.mysql.MySqlGrants;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the configured statements on one connection. Executions are combined or reordered only where the statements'
 * text and the catalog prove that harmless. All other executions get a statement each, in the order of events. JDBC
 * batches aren't used, because they hide warnings and continue after a deadlock has rolled back the claims.
 */
public final class MySqlStatements implements Statements {
    private final Connection connection;
    private final List<MySqlStatement> byPosition = new ArrayList<>();

    /** The statements without the fallbacks. A fallback runs alone, so it has no influence on batches. */
    private final List<MySqlStatement> ordinary;

    /** For each table of the ordinary statements, a string that changes when the table is altered. */
    private final Map<TableName, String> definitionDigests = new HashMap<>();

    private final PacketLimit packets;
    private final MultiStatementSender sender;
    private final ProcedureCheck procedures;

    /** Is present if executions may be neither combined nor reordered, such as because of a trigger. */
    private final Optional<BatchRestriction> restriction;

    /** Holds the results of {@link #sharedTimestamp} by the positions of the statements. */
    private final Map<Integer, BatchRestriction> sharedTimestamps = new HashMap<>();

    private final IndependentStatementGroups groups;
    private final String batchOrderAdvice;

    /**
     * Is true if each statement has one table and no subquery, and the catalog proves that this table has no triggers
     * or other side effects.
     */
    private final boolean allTablesArePlain;

    public MySqlStatements(
            Connection connection,
            JdbcSinkConfig config,
            CancellableStatements running,
            HiddenTriggerWarning hiddenTriggers)
            throws DatabaseException {
        this.connection = connection;
        this.batchOrderAdvice = config.batchOrderAdvice();
        String doing = "inspecting the server";
        try {
            this.packets = PacketLimit.read(connection);
            this.sender = new MultiStatementSender(connection, packets, running);
            this.procedures = new ProcedureCheck(connection);
            MySqlGrants grants = new MySqlGrants(connection);
            Map<TableName, Optional<TableCatalogEntry>> knownTables = new HashMap<>();
            List<MySqlStatementFootprint> footprints = new ArrayList<>();
            for (StatementConfig statement : config.statements()) {
                doing = "statement '" + statement + "'";
                footprints.add(prepare(statement, grants, knownTables));
            }
            this.ordinary = List.copyOf(byPosition);
            footprints.stream()
                    .flatMap(footprint -> footprint.tables().stream())
                    .forEach(table -> definitionDigests.putIfAbsent(table.name(), table.definitionDigest()));
            for (StatementConfig fallback : config.fallbacks()) {
                doing = "statement '" + fallback + "'";
                prepare(fallback, grants, knownTables);
            }
            List<BatchRestriction> found = Stream.concat(
                            footprints.stream().flatMap(MySqlStatementFootprint::batchRestrictions),
                            SharedTimestampCheck.restriction(footprints).stream())
                    .toList();
            this.restriction = config.transactionPerEvent().forStatements(found);
            if (restriction.isEmpty() && config.transactionPerEvent() == TransactionPerEvent.AUTO) {
                footprints.forEach(footprint -> SharedTimestampCheck.ofAppendedRows(footprint)
                        .ifPresent(shared ->
                                sharedTimestamps.put(footprint.config().position(), shared)));
            }
            this.groups = new IndependentStatementGroups(footprints);
            List<TableCatalogEntry> written = footprints.stream()
                    .filter(footprint -> footprint.plain().isPresent())
                    .map(footprint -> footprint.tables().get(0))
                    .toList();
            this.allTablesArePlain = footprints.stream()
                    .allMatch(footprint -> footprint.plainTable().isPresent());
            hiddenTriggers.warn(connection, written);
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.MYSQL, doing, e);
        }
    }

    /** Validates a statement, and adds it to {@link #byPosition}. */
    private MySqlStatementFootprint prepare(
            StatementConfig statement, MySqlGrants grants, Map<TableName, Optional<TableCatalogEntry>> knownTables)
            throws SQLException, DatabaseException {
        Optional<String> problem = MySqlStatementValidator.problem(connection, statement);
        if (problem.isPresent()) {
            throw DatabaseException.configuration(problem.get());
        }
        MySqlStatementFootprint footprint = MySqlStatementFootprint.of(connection, statement, grants, knownTables);
        byPosition.add(new MySqlStatement(connection, footprint));
        return footprint;
    }

    @Override
    public void run(List<StatementRun> inEventOrder, BatchOrder order, boolean alone) throws DatabaseException {
        List<StatementRun> runs = RunOrder.arranged(
                restriction.isPresent() ? BatchOrder.EVENT : order,
                inEventOrder,
                statement -> byPosition.get(statement.position()).sortTypes());
        String callNames = byPosition.stream()
                .filter(each -> each.isCall() && runs.stream().anyMatch(run -> statementOf(run) == each))
                .map(MySqlStatement::toString)
                .collect(Collectors.joining(" or "));
        try {
            if (callNames.isEmpty()) {
                send(runs, alone);
            } else {
                procedures.run(callNames, runs, alone, part -> send(part, alone));
            }
        } catch (RecordException e) {
            requireUnaltered(inEventOrder);
            throw e;
        }
        if (alone) {
            requireUnaltered(inEventOrder);
        }
    }

    private void send(List<StatementRun> runs, boolean alone) throws DatabaseException {
        List<List<StatementRun>> parts = RunOrder.fittingMemory(runs);
        // To combine executions, the sink must see whether another statement follows them.
        boolean combines = restriction.isEmpty() && parts.size() == 1;
        for (List<StatementRun> part : parts) {
            if (alone) {
                sender.sendEach(singly(part));
            } else {
                sender.sendTogether(combines ? combined(groups.arranged(part)) : singly(part));
            }
        }
    }

    private List<BoundStatement> singly(List<StatementRun> runs) {
        return RunOrder.adjacent(runs).stream()
                .flatMap(same -> statementOf(same.get(0)).singly(same).stream())
                .toList();
    }

    private List<BoundStatement> combined(List<StatementRun> runs) throws DatabaseException {
        List<BoundStatement> bound = new ArrayList<>();
        Iterator<List<StatementRun>> parts = RunOrder.adjacent(runs).iterator();
        while (parts.hasNext()) {
            List<StatementRun> same = parts.next();
            MySqlStatement statement = statementOf(same.get(0));
            // The last execution runs alone, because a hidden trigger of the next statement may read its
            // LAST_INSERT_ID().
            boolean lastRunsAlone = parts.hasNext() && !allTablesArePlain;
            int together = lastRunsAlone ? same.size() - 1 : same.size();
            try {
                bound.addAll(statement.combined(same.subList(0, together), packets));
            } catch (SQLException e) {
                throw SqlStateClassifier.ofStatement(DatabaseKind.MYSQL, statement.toString(), e);
            }
            bound.addAll(statement.singly(same.subList(together, same.size())));
        }
        return bound;
    }

    /**
     * Fails the attempt if a table was altered, because the values were converted or rejected according to the old
     * column types.
     */
    private void requireUnaltered(List<StatementRun> runs) throws DatabaseException {
        if (altered(runs)) {
            throw DatabaseException.outdated("a statement's parameters have changed type");
        }
    }

    private MySqlStatement statementOf(StatementRun run) {
        return byPosition.get(run.statement().position());
    }

    @Override
    public Optional<BatchRestriction> batchRestriction() {
        return restriction;
    }

    @Override
    public Optional<BatchRestriction> sharedTimestamp(StatementConfig statement) {
        return Optional.ofNullable(sharedTimestamps.get(statement.position()));
    }

    @Override
    public boolean isCurrent() throws DatabaseException {
        try {
            for (Map.Entry<TableName, String> table : definitionDigests.entrySet()) {
                if (!ShowCreateTable.definitionDigest(connection, table.getKey())
                        .equals(table.getValue())) {
                    return false;
                }
            }
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(DatabaseKind.MYSQL, e) == FailureCause.MISCONFIGURED) {
                // A table has been dropped. The next session will report which one.
                return false;
            }
            throw SqlStateClassifier.ofStatement(DatabaseKind.MYSQL, "checking for altered tables", e);
        }
        // If all tables are plain, their unchanged definitions already prove that the parameter types are unchanged.
        return (allTablesArePlain && restriction.isEmpty()) || !anyAltered(ordinary);
    }

    @Override
    public boolean altered(List<StatementRun> runs) throws DatabaseException {
        return anyAltered(runs.stream().map(this::statementOf).distinct().toList());
    }

    private static boolean anyAltered(List<MySqlStatement> statements) throws DatabaseException {
        try {
            for (MySqlStatement statement : statements) {
                if (statement.altered()) {
                    return true;
                }
            }
            return false;
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.MYSQL, "checking for altered tables", e);
        }
    }

    @Override
    public List<StatementExplanation> explain(BatchOrder order) {
        List<String> takesTurns = order == BatchOrder.EVENT
                ? List.of("In a batch with other statements it alternates with them, so few of its rows are combined"
                        + batchOrderAdvice)
                : List.of();
        return ordinary.stream()
                .map(each -> each.explanation()
                        .with(each.isCombinable() && groups.isShared(each.position()) ? takesTurns : List.of())
                        .with(Optional.ofNullable(sharedTimestamps.get(each.position()))))
                .map(each -> restriction.map(each::separated).orElse(each))
                .toList();
    }

    @Override
    public List<String> arguments(StatementRun run) {
        return statementOf(run).arguments(run).stream()
                .map(MySqlStatements::shown)
                .toList();
    }

    private static String shown(Object value) {
        if (value instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(bytes);
        }
        return value instanceof MySqlParameter.AsInteger cast ? cast.shown() : Objects.toString(value, null);
    }
}
