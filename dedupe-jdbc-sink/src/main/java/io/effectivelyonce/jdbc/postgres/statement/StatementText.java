package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.sql.Expression;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.jdbc.sql.Token;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The text of a statement for executions that may have been summed.
 *
 * @param types of the arguments as the driver names them; with sums, the last one is the number of executions
 * @param constants the integers to multiply by that number
 * @param replaced the tokens that have other text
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

    /** The indexes of the arguments that a part of the statement uses, in its order. */
    List<Integer> arguments(Expression part) {
        return part.tokens().stream()
                .filter(token -> !replaced.containsKey(token) && (token.isParameter() || constants.contains(token)))
                .map(token -> token.isParameter() ? token.parameter() : types.size() - 1)
                .toList();
    }

    /**
     * A part of the statement in the driver's syntax.
     *
     * @param argument the SQL for the argument with an index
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
