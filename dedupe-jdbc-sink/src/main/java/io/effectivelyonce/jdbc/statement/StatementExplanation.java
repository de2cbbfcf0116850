package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes how the executions of a statement in a batch are sent, for the log and for the CLI.
 *
 * @param statement the statement's name
 * @param summed whether the amounts that the statement adds to a row are summed first
 * @param limits sentences that say why the statement can't be sent in a faster way
 */
public record StatementExplanation(String statement, Method method, boolean summed, List<String> limits) {
    /** Lists the ways to send executions, from the fastest to the slowest. */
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

    /** Returns the explanation that applies when a restriction forbids combining any executions. */
    public StatementExplanation separated(BatchRestriction restriction) {
        return new StatementExplanation(statement, Method.ROW_BY_ROW, false, List.of(restriction.toString()));
    }

    public StatementExplanation with(Optional<BatchRestriction> restriction) {
        return with(restriction.map(BatchRestriction::toString).stream().toList());
    }

    public StatementExplanation with(List<String> moreLimits) {
        return new StatementExplanation(
                statement,
                method,
                summed,
                Stream.concat(limits.stream(), moreLimits.stream()).toList());
    }

    /** Returns the explanation as one line. */
    @Override
    public String toString() {
        return "Statement '" + statement + "' is sent " + method.text
                + (summed ? ", with the amounts for each row summed first while they have one sign." : ".")
                + limits.stream().map(limit -> " " + limit).collect(Collectors.joining());
    }
}
