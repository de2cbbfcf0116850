package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.MySqlLiterals;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.encoding.KeyType;
import io.effectivelyonce.jdbc.mysql.value.Collations;
import io.effectivelyonce.jdbc.mysql.value.MySqlParameter;
import io.effectivelyonce.jdbc.mysql.value.MySqlValues;
import io.effectivelyonce.jdbc.mysql.value.PacketLimit;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.ParameterPlace;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.statement.ArgumentCheck;
import io.effectivelyonce.jdbc.statement.StatementExplanation;
import io.effectivelyonce.jdbc.statement.StatementParameter;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One configured statement, prepared for one connection. It turns the statement's executions into SQL with literal
 * values.
 */
final class MySqlStatement {
    private final Connection connection;
    private final StatementConfig config;
    private final SqlTemplate sql;

    /** This list and the next two have one element for each parameter, in order. */
    private final List<MySqlParameter> bindings;

    private final List<ArgumentCheck> checks = new ArrayList<>();

    /** This list has the value that stands for a null in each parameter. Most are null themselves. */
    private final List<Object> nulls = new ArrayList<>();

    private final List<KeyType> sortTypes;

    /** Is true if the statement may run a routine or a trigger, or otherwise do more than its text shows. */
    private final boolean runsUnknownCode;

    /**
     * At most one of these two ways to combine executions is present. Without one, {@link #whyNotCombined} has the
     * reason.
     */
    private Optional<MultiRowInsert> insert = Optional.empty();

    private Optional<SummedUpdate> update = Optional.empty();
    private List<String> whyNotCombined = List.of();

    MySqlStatement(Connection connection, MySqlStatementFootprint footprint) throws SQLException {
        this.connection = connection;
        this.config = footprint.config();
        this.sql = new SqlTemplate(footprint.all());
        this.bindings = ParameterTypeResolver.of(connection, config.sql());
        prepareParameters();
        this.sortTypes =
                config.sortTypes(bindings.stream().map(MySqlParameter::type).toList());
        this.runsUnknownCode = footprint.batchRestrictions().findAny().isPresent();
        try {
            TableStatement statement = TableStatement.of(config.sql());
            if (statement.insert().isPresent()) {
                insert = Optional.of(MultiRowInsert.of(statement));
            } else if (footprint.plain().filter(SummedUpdate::adds).isPresent()) {
                update = Optional.of(new SummedUpdate(connection, footprint));
            } else {
                throw new NotCombinableException(
                        "it is not an INSERT, and has no assignment of exactly the form n = n + :amount or n = n - :amount");
            }
        } catch (NotCombinableException e) {
            whyNotCombined = List.of("Its executions can't be combined, because " + e.getMessage() + ".");
        }
    }

    private void prepareParameters() throws SQLException {
        ZeroIds zeroIds = ZeroIds.read(connection, config);
        for (StatementParameter parameter : StatementParameter.in(config)) {
            MySqlParameter type = bindings.get(parameter.index());
            checks.add(MySqlArgumentChecks.of(parameter, type).and(zeroIds.checkOf(parameter)));
            // Inside an expression, a bare NULL would make a double of the result, and so round a long number.
            ParameterPlace place = parameter.place();
            boolean needsTypedNull = type.isLongerThanDouble()
                    && !(place.hasCast() || place.isStoredWhole() || place.isComparedWithColumn());
            nulls.add(needsTypedNull ? MySqlParameter.AsInteger.NULL : null);
        }
    }

    /** Returns whether the catalog now implies different parameter types. */
    boolean altered() throws SQLException {
        return !ParameterTypeResolver.of(connection, config.sql()).equals(bindings);
    }

    /** Returns one SQL statement for each execution. */
    List<BoundStatement> singly(List<StatementRun> runs) {
        return runs.stream()
                .map(run -> new BoundStatement(this, sql.with(literals(arguments(run))), config::checkRows))
                .toList();
    }

    /** Returns the fewest SQL statements that have the same result as these consecutive executions. */
    List<BoundStatement> combined(List<StatementRun> runs, PacketLimit packets) throws SQLException {
        if (insert.isPresent()) {
            List<String> rows = runs.stream().map(this::row).toList();
            // Either every row is inserted or the statement fails, so the number of affected rows needs no check.
            return packets.split(rows, rows.size(), MySqlValues::sqlSize).stream()
                    .map(part -> new BoundStatement(this, insert.get().sql(part), affected -> {}))
                    .toList();
        }
        if (update.isEmpty() || runs.size() <= 2) {
            return singly(runs);
        }
        Optional<List<String>> sums =
                update.get().summed(runs.stream().map(this::arguments).toList(), new Collations(connection, packets));
        if (sums.isEmpty()) {
            return singly(runs);
        }
        // All executions in a sum match the same rows, so the sum's number of affected rows is also that of each
        // execution.
        return sums.get().stream()
                .map(sum -> new BoundStatement(this, sum, config::checkRows))
                .toList();
    }

    private String row(StatementRun run) {
        return insert.orElseThrow().row().with(literals(arguments(run)));
    }

    List<KeyType> sortTypes() {
        return sortTypes;
    }

    int position() {
        return config.position();
    }

    boolean isCall() {
        return config.sql().verb().equals("CALL");
    }

    /** Returns whether the server reports a value that it can't convert as an error, and not only as a warning. */
    boolean isStrict(boolean mariaDb) {
        // MariaDB only warns of an invalid constant in a condition if it has evaluated that constant while planning the
        // statement.
        return mariaDb ? insert.isPresent() : config.sql().verb().matches("INSERT|REPLACE|UPDATE|DELETE");
    }

    /**
     * Returns whether a routine or trigger that this statement runs might call ROW_COUNT() to read the previous
     * statement's count.
     */
    boolean mayReadCount() {
        return runsUnknownCode;
    }

    boolean isCombinable() {
        return insert.isPresent() || update.isPresent();
    }

    static List<String> literals(List<Object> values) {
        List<String> literals = new ArrayList<>(values.size());
        for (Object value : values) {
            if (value instanceof MySqlParameter.Json json) {
                literals.add("json_extract(" + MySqlLiterals.of(json.text()) + ", '$')");
            } else {
                literals.add(value instanceof MySqlParameter.AsInteger cast ? cast.sql() : MySqlLiterals.of(value));
            }
        }
        return literals;
    }

    /** Returns the converted value of each parameter for one execution. */
    List<Object> arguments(StatementRun run) {
        List<Object> values = new ArrayList<>(bindings.size());
        for (int i = 0; i < bindings.size(); i++) {
            NamedParameter parameter = config.sql().parameters().get(i);
            SelectedValue argument = run.arguments().get(i);
            checks.get(i).check(argument);
            Object value = bindings.get(i)
                    .bind(
                            parameter.isTimestamp() ? bindings.get(i).timestamp(argument) : argument,
                            config.encoder(),
                            () -> this + ", parameter :" + parameter);
            values.add(value == null ? nulls.get(i) : value);
        }
        return values;
    }

    /** Returns the names of the parameters whose type can't be derived from the statement, separated by commas. */
    private String untypedParameterNames() {
        return IntStream.range(0, bindings.size())
                .filter(i -> bindings.get(i).isUnknown())
                .mapToObj(i -> ":" + config.sql().parameters().get(i))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns the statement's name for an error message. If the server could not convert a value, the name includes
     * advice to cast the untyped parameters.
     */
    String nameFor(SQLException thrown) {
        return untypedParameterNames().isEmpty()
                        || SqlStateClassifier.causeOf(DatabaseKind.MYSQL, thrown) != FailureCause.MISREAD_VALUE
                ? toString()
                : this + ", in which nothing determines the type of " + untypedParameterNames()
                        + " (for a timestamp, write cast(:name as datetime(6))),";
    }

    StatementExplanation explanation() {
        StatementExplanation.Method method =
                insert.isPresent() ? StatementExplanation.Method.MANY_ROWS : StatementExplanation.Method.ROW_BY_ROW;
        StatementExplanation explanation =
                new StatementExplanation(config.name(), method, /* summed= */ update.isPresent(), whyNotCombined);
        String untyped = untypedParameterNames();
        return untyped.isEmpty()
                ? explanation
                : explanation.with(List.of("No column determines the type of " + untyped
                        + ", so the record's type applies; use CAST to override it."));
    }

    @Override
    public String toString() {
        return "statement '" + config + "'";
    }
}
