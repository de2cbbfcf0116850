package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.postgres.encoding.ValueEncoder;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes the arguments of a statement.
 *
 * @param types the types of the parameters, in order, as the server described them
 */
record ArgumentEncoder(StatementConfig statement, List<PostgresType> types) {

    /**
     * The text of each argument, null for null.
     *
     * @throws RecordException if a value can't be converted to its parameter's type
     */
    List<String> of(List<SelectedValue> arguments) {
        List<NamedParameter> parameters = statement.sql().parameters();
        List<String> textValues = new ArrayList<>(parameters.size());
        for (int i = 0; i < parameters.size(); i++) {
            textValues.add(text(parameters.get(i), arguments.get(i), types.get(i)));
        }
        return textValues;
    }

    private String text(NamedParameter parameter, SelectedValue argument, PostgresType type) {

        return statement
                .encoder()
                .of(
                        parameter.isTimestamp() ? ValueEncoder.timestamp(argument, type) : argument,
                        type,
                        () -> describe(parameter));
    }

    private String describe(NamedParameter parameter) {
        return "statement '" + statement.name() + "', parameter :" + parameter;
    }
}
