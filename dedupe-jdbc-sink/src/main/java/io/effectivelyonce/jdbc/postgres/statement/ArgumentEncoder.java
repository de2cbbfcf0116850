package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.postgres.encoding.ValueEncoder;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.sql.ParameterPlace;
import io.effectivelyonce.jdbc.statement.ArgumentCheck;
import io.effectivelyonce.jdbc.statement.ListCheck;
import io.effectivelyonce.jdbc.statement.RowToInsert;
import io.effectivelyonce.jdbc.statement.StatementParameter;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts the arguments of a statement's executions to the text that is sent to the server.
 *
 * @param types the types of the parameters, in order, as the server described them
 * @param checks the check of each parameter's values
 */
record ArgumentEncoder(StatementConfig statement, List<PostgresType> types, List<ArgumentCheck> checks) {
    static ArgumentEncoder of(
            List<StatementParameter> parameters, StatementConfig statement, List<PostgresType> types) {
        List<ArgumentCheck> checks = parameters.stream()
                .map(parameter -> checkOf(parameter, types.get(parameter.index())))
                .toList();
        return new ArgumentEncoder(statement, types, checks);
    }

    private static ArgumentCheck checkOf(StatementParameter parameter, PostgresType type) {
        // A type such as a range or a vector reads a list's JSON text. The server rejects that text for most others.
        boolean isStated =
                parameter.place().hasCast() || parameter.place().call().isPresent();
        boolean holdsLists = type.isArray() || type.isJson() || (isStated && !type.isText());
        return ListCheck.of(
                parameter,
                holdsLists ? ListCheck.Holds.LISTS : ListCheck.Holds.SINGLE_VALUES,
                adviceForList(parameter.place()));
    }

    static String adviceForList(ParameterPlace place) {
        String name = place.written();
        if (place.standsForRows()) {
            return "write (select (e ->> 0)::TYPE, (e ->> 1)::TYPE from jsonb_array_elements(" + name
                    + "::jsonb) e) in place of (" + name
                    + "), with each column's type as TYPE. For objects, write ->> 'field'. After not in, add and "
                    + name + "::jsonb is not null";
        }
        String elements = switch (place.list()) {
            case "in" -> "write = any(" + name + ") in place of in (" + name + ")";
            case "not in" -> "write <> all(" + name + ") in place of not in (" + name + ")";
            case "array" -> "write " + name + "::text[], with your elements' type, in place of array[" + name + "]";
            default -> "write " + name + "::text[], with your elements' type, and read that array with unnest";
        };
        return elements + ". If a single JSON string is meant, write " + name + "::json::text";
    }

    /**
     * Returns the text of each argument, with null for SQL NULL.
     *
     * @throws RecordException if a value can't be converted to its parameter's type
     */
    List<String> of(List<SelectedValue> arguments) {
        List<String> textValues = new ArrayList<>(types.size());
        for (int i = 0; i < types.size(); i++) {
            textValues.add(text(arguments, i));
        }
        return textValues;
    }

    /** Returns the row that an execution inserts. Its values are encoded only when the row is sent. */
    RowToInsert row(StatementRun run) {
        return new RowToInsert() {
            @Override
            public List<String> textValues() {
                return of(run.arguments());
            }

            @Override
            public String textValue(int index) {
                return text(run.arguments(), index);
            }
        };
    }

    private String text(List<SelectedValue> arguments, int index) {
        NamedParameter parameter = statement.sql().parameters().get(index);
        PostgresType type = types.get(index);
        SelectedValue argument =
                parameter.isTimestamp() ? ValueEncoder.timestamp(arguments.get(index), type) : arguments.get(index);
        checks.get(index).check(argument);
        return statement.encoder().of(argument, type, () -> describe(parameter));
    }

    private String describe(NamedParameter parameter) {
        return "statement '" + statement.name() + "', parameter :" + parameter;
    }
}
