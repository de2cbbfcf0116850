package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sql.NamedParameter;
import io.effectivelyonce.jdbc.sql.ParameterPlace;
import io.effectivelyonce.sink.RecordException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One occurrence of a parameter in a configured statement.
 *
 * @param index the index among the statement's parameters
 */
public record StatementParameter(StatementConfig statement, int index, ParameterPlace place) {
    public static List<StatementParameter> in(StatementConfig statement) {
        List<ParameterPlace> places = ParameterPlace.in(statement.sql());
        return IntStream.range(0, places.size())
                .mapToObj(index -> new StatementParameter(statement, index, places.get(index)))
                .toList();
    }

    public NamedParameter source() {
        return statement.sql().parameters().get(index);
    }

    /** Returns the error for a value that needs an edit of the statement, and so fails the task. */
    public RecordException needsEdit(String problemAndFix) {
        return new RecordException(RecordException.Reaction.FAIL, problemAndFix).withContext(toString());
    }

    /** Returns the name under which errors refer to the parameter. */
    @Override
    public String toString() {
        return "statement '" + statement + "', parameter :" + source();
    }
}
