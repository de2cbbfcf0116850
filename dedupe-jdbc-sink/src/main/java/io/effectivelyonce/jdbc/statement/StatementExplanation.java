package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How the executions of a statement in a batch are sent, for the log and for tools.
 *
 * @param statement the statement's name
 * @param summed whether the amounts that it adds to a row are summed first
 * @param limits what keeps it from a faster way, each a sentence
 */
public record StatementExplanation(String statement, Method method, boolean summed, List<String> limits) {
    /** The ways to send executions, the fastest first. */
    public enum Method {
        COPY("as one COPY for many rows"),
        COPY_OR_ARRAYS("as one statement with arrays for many rows, or as COPY while a backlog has only new rows"),
        ARRAYS("as one statement with arrays for many rows"),
        MANY_ROWS("as one statement for many rows"),
        ROW_BY_ROW("row by row");

        private final String text;

        Method(String text) {
            this.text = text;
        }
    }

    /** The explanation for a statement whose executions nothing may combine. */
    public StatementExplanation separated(BatchRestriction shared) {
        return new StatementExplanation(statement, Method.ROW_BY_ROW, false, List.of(shared.toString()));
    }

    public StatementExplanation with(List<String> moreLimits) {
        return new StatementExplanation(
                statement,
                method,
                summed,
                Stream.concat(limits.stream(), moreLimits.stream()).toList());
    }

    /** The explanation as one line. */
    @Override
    public String toString() {
        return "Statement '" + statement + "' is sent " + method.text
                + (summed ? ", with the amounts for each row summed first while they have one sign." : ".")
                + limits.stream().map(limit -> " " + limit).collect(Collectors.joining());
    }
}
