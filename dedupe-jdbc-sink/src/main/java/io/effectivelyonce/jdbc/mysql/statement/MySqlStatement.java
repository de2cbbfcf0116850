package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlValues;
import io.effectivelyonce.jdbc.mysql.value.PacketLimit;
import io.effectivelyonce.jdbc.sql.Expression;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A configured statement on one connection. */
final class MySqlStatement {
    private final Connection connection;
    private final StatementConfig config;
    private final String sql;

    private final List<MySqlParameter> types;
    private Optional<MultiRowInsert> insert = Optional.empty();
    private List<String> limits = List.of();

    MySqlStatement(Connection connection, StatementConfig config) throws SQLException {
        this.connection = connection;
        this.config = config;
        this.sql = MultiRowInsert.text(new Expression(config.sql().tokens()));

        this.types = ParameterTypes.of(connection, config.sql());
        try {
            insert = Optional.of(MultiRowInsert.of(config.sql()));
        } catch (NotCombinableException e) {
            limits = List.of("Its executions can't be combined, because " + e.getMessage() + ".");
        }
    }

    boolean altered() throws SQLException {
        return !ParameterTypes.of(connection, config.sql()).equals(types);
    }

    /**
     * The commands that execute the statement for each run, in this order.
     *
     * @param oneByOne whether the runs must not be combined
     */
    List<Command> commands(List<StatementRun> runs, boolean oneByOne, PacketLimit packets) {
        long text = (long) sql.getBytes(StandardCharsets.UTF_8).length + Messages.OVERHEAD;
        ToLongFunction<Object[]> bytes = row -> text + size(row);
        List<Command> commands = new ArrayList<>();
        for (List<Object[]> rows :
                packets.split(runs.stream().map(this::arguments).toList(), runs.size(), bytes)) {
            if (insert.isPresent() && !oneByOne) {
                // each row is inserted or the statement fails, so there is no number of rows to check
                commands.add(new Command(
                        this,
                        insert.get().sql(rows),
                        joined(rows),
                        rows.stream().mapToLong(bytes).sum(),
                        affected -> {}));
            } else {
                for (Object[] row : rows) {
                    commands.add(new Command(
                            this,
                            sqlFor(row),
                            joined(List.<Object[]>of(row)),
                            bytes.applyAsLong(row),
                            config::checkRows));
                }
            }
        }
        return commands;
    }

    boolean isCall() {
        return config.sql().verb().equals("CALL");
    }

    boolean takesManyRows() {
        return insert.isPresent();
    }

    private String sqlFor(Object[] row) {
        return MultiRowInsert.hasJson(row)
                ? MultiRowInsert.text(new Expression(config.sql().tokens()), row)
                : sql;
    }

    private static long size(Object[] row) {
        long bytes = 0;
        for (Object value : row) {
            bytes += MySqlValues.size(value);
        }
        return bytes;
    }

    private Object[] joined(List<Object[]> rows) {
        Object[] all = new Object[rows.size() * types.size()];
        for (int i = 0; i < rows.size(); i++) {
            System.arraycopy(rows.get(i), 0, all, i * types.size(), types.size());
        }
        Arrays.setAll(all, i -> all[i] instanceof MySqlParameter.Json json ? json.text() : all[i]);
        return all;
    }

    /** The value to bind to each parameter. */
    Object[] arguments(StatementRun run) {
        Object[] values = new Object[types.size()];
        for (int i = 0; i < values.length; i++) {
            NamedParameter parameter = config.sql().parameters().get(i);
            SelectedValue argument = run.arguments().get(i);
            values[i] = types.get(i)
                    .bind(
                            parameter.isTimestamp() ? types.get(i).timestamp(argument) : argument,
                            config.encoder(),
                            () -> this + ", parameter :" + parameter);
        }
        return values;
    }

    /** The parameters whose type the statement doesn't show. */
    private String untyped() {
        return IntStream.range(0, types.size())
                .filter(i -> types.get(i).isUnknown())
                .mapToObj(i -> ":" + config.sql().parameters().get(i))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** The statement in the message of a failure, with the remedy if the server may have misread a parameter. */
    String nameFor(SQLException thrown) {
        return untyped().isEmpty()
                        || SqlStateClassifier.causeOf(DatabaseKind.MYSQL, thrown) != FailureCause.MISREAD_VALUE
                ? toString()
                : this + ", in which nothing gives a type to " + untyped()
                        + " (for a time, write cast(:name as datetime(6))),";
    }

    StatementExplanation explanation() {
        String untyped = untyped();
        return new StatementExplanation(
                        config.name(),
                        insert.isPresent()
                                ? StatementExplanation.Method.MANY_ROWS
                                : StatementExplanation.Method.ROW_BY_ROW,
                        false,
                        limits)
                .with(
                        untyped.isEmpty()
                                ? List.of()
                                : List.of("No column gives a type to " + untyped
                                        + ", so the record's type applies; use CAST for another."));
    }

    @Override
    public String toString() {
        return "statement '" + config + "'";
    }
}
