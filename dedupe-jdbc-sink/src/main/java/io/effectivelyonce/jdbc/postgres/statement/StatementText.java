package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Builds the SQL of a statement, either as configured or rewritten for summed executions.
 *
 * @param types the types of the arguments as the driver names them; with sums, the last argument is the number of
 *     executions
 * @param constants the constant amounts that are multiplied by the number of executions
 * @param replaced the tokens that are replaced, each with its new text
 */
record StatementText(TableStatement statement, List<String> types, Set<Token> constants, Map<Token, String> replaced) {
    StatementText(TableStatement statement, List<String> types) {
        this(statement, types, Set.of(), Map.of());
    }

    StatementText summedBy(IncrementAggregator sums) {
        return new StatementText(
                statement,
                Stream.concat(types.stream(), Stream.of("int8")).toList(),
                sums.constants(),
                sums.replacements());
    }

    /** Returns the indexes of the arguments that a part of the statement uses, in the order of use. */
    List<Integer> arguments(Expression part) {
        return part.tokens().stream()
                .filter(token -> !replaced.containsKey(token) && (token.isParameter() || constants.contains(token)))
                .map(token -> token.isParameter() ? token.parameter() : types.size() - 1)
                .toList();
    }

    /**
     * Returns the SQL of a part of the statement, in the driver's syntax.
     *
     * @param argument returns the SQL for the argument with a given index
     */
    String sql(Expression part, IntFunction<String> argument) {
        Map<Token, String> texts = new HashMap<>(replaced);
        part.tokens().stream()
                .filter(Token::isParameter)
                .forEach(token -> texts.putIfAbsent(token, argument.apply(token.parameter())));
        constants.forEach(
                token -> texts.put(token, "(" + token.source() + " * " + argument.apply(types.size() - 1) + "::int8)"));
        return part.driverText(texts);
    }
}
