package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.mysql.value.PacketLimit;
import io.effectivelyonce.jdbc.sharing.Reach;
import io.effectivelyonce.jdbc.sharing.SharedState;
import io.effectivelyonce.jdbc.statement.RunOrder;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.sink.RecordException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The configured statements on one connection. Executions never overtake each other unless that is configured, because the catalog hides
 * triggers from most users and so proves nothing. JDBC batches aren't used: they hide warnings, and go on after a deadlock has undone the claims.
 */
public final class MySqlStatements implements Statements {
    private final List<MySqlStatement> byPosition = new ArrayList<>();
    private final PacketLimit packets;
    private final Messages messages;
    private final Optional<SharedState> shared;

    /** If so, no SHOW WARNINGS may come between two commands. */
    private final boolean readsCount;

    public MySqlStatements(Connection connection, JdbcSinkConfig config, RunningStatements running)
            throws DatabaseException {
        String doing = "looking at the server";
        try {
            this.packets = PacketLimit.read(connection);
            this.messages = new Messages(connection, packets, running);
            for (StatementConfig statement : config.statements()) {
                doing = "statement '" + statement + "'";
                Optional<String> problem = StatementCheck.problem(connection, statement);
                if (problem.isPresent()) {
                    throw DatabaseException.configuration(problem.get());
                }
                byPosition.add(new MySqlStatement(connection, statement));
            }
            doing = "looking at the tables of the statements";
            Reach reach = MySqlReach.of(
                    connection,
                    config.statements().stream()
                            .map(each -> MySqlReach.statement(
                                    "statement '" + each + "'", each.sql().driverText()))
                            .toList());
            this.shared = config.transactionPerEvent().forStatements(SharedState.in(reach));
            this.readsCount = reach.texts().stream().anyMatch(SharedState::readsCount);
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.MYSQL, doing, e);
        }
    }

    @Override
    public void run(List<StatementRun> inEventOrder, BatchOrder order, boolean alone) throws DatabaseException {
        try {
            List<Command> commands = commands(
                    RunOrder.arranged(shared.isPresent() ? BatchOrder.EVENT : order, inEventOrder),
                    alone || shared.isPresent());
            if (alone || readsCount) {
                messages.sendEach(commands);
            } else {
                messages.sendTogether(commands);
            }
        } catch (RecordException e) {
            demandUnaltered(inEventOrder);
            throw e;
        }
        if (alone) {
            demandUnaltered(inEventOrder);
        }
    }

    private List<Command> commands(List<StatementRun> runs, boolean oneByOne) {
        List<Command> commands = new ArrayList<>();
        Iterator<List<StatementRun>> parts = RunOrder.adjacent(runs).iterator();
        while (parts.hasNext()) {
            List<StatementRun> same = parts.next();
            MySqlStatement statement = statementOf(same.get(0));
            // a hidden trigger of the next statement may ask for the LAST_INSERT_ID() of the last execution
            int together = same.size() - (parts.hasNext() ? 1 : 0);
            commands.addAll(statement.commands(same.subList(0, together), oneByOne, packets));
            commands.addAll(statement.commands(same.subList(together, same.size()), oneByOne, packets));
        }
        return commands;
    }

    /** The sink has converted or refused the values by the types that it knew. */
    private void demandUnaltered(List<StatementRun> runs) throws DatabaseException {
        if (altered(runs)) {
            throw DatabaseException.outdated("a statement's parameters have other types than before");
        }
    }

    private MySqlStatement statementOf(StatementRun run) {
        return byPosition.get(run.statement().position());
    }

    @Override
    public Optional<SharedState> sharedState() {
        return shared;
    }

    @Override
    public boolean isCurrent() throws DatabaseException {
        return !anyAltered(byPosition);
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
            throw SqlStateClassifier.ofStatement(DatabaseKind.MYSQL, "looking for altered tables", e);
        }
    }

    @Override
    public List<StatementExplanation> explain(BatchOrder order) {
        List<String> limits = order == BatchOrder.EVENT && byPosition.size() > 1
                ? List.of("In a batch with other statements it takes turns with them, and so gets few rows at a time; "
                        + BatchOrder.ADVICE)
                : List.of();
        return byPosition.stream()
                .map(each -> each.explanation().with(each.takesManyRows() ? limits : List.of()))
                .map(each -> shared.map(each::separated).orElse(each))
                .toList();
    }

    @Override
    public List<String> arguments(StatementRun run) {
        return Arrays.stream(statementOf(run).arguments(run))
                .map(value -> value instanceof byte[] bytes
                        ? "0x" + HexFormat.of().formatHex(bytes)
                        : Objects.toString(value, null))
                .toList();
    }
}
