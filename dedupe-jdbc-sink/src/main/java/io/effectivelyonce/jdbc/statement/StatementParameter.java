package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.sql.ParameterPlace;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One occurrence of a parameter in a configured statement.
 *
 * @param index the index among the statement's parameters
 */
public record StatementParameter(StatementConfig statement, int index, ParameterPlace place) {
    public static List<StatementParameter> in(StatementConfig statement) {
        return IntStream.range(0, statement.sql().parameters().size())
                .mapToObj(index -> new StatementParameter(statement, index, new ParameterPlace(statement.sql(), index)))
                .toList();
    }

    public NamedParameter source() {
        return statement.sql().parameters().get(index);
    }

    /** Logs a warning under the parameter's name, unless the task has logged it before. */
    public void warn(String warning) {
        statement.encoder().warnOnceOfEach(toString(), warning);
    }

    /** Returns the name under which errors and warnings refer to the parameter. */
    @Override
    public String toString() {
        return "statement '" + statement + "', parameter :" + source();
    }
}
