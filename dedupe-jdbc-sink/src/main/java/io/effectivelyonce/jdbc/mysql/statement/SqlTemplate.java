package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A piece of SQL that is split at its parameters in advance, so that each execution only has to insert its literals.
 */
final class SqlTemplate {
    /** This list has the SQL before each parameter, and then the SQL after the last parameter. */
    private final List<String> texts = new ArrayList<>();

    /** This list has the index of the literal that fills each gap between two pieces of SQL. */
    private final List<Integer> arguments = new ArrayList<>();

    SqlTemplate(Expression part) {
        this(part, Set.of(), -1);
    }

    /**
     * Creates a template for a summed UPDATE.
     *
     * @param multiplied the integer literals that are to be multiplied by the argument with the index {@code factor}
     */
    SqlTemplate(Expression part, Set<Token> multiplied, int factor) {
        StringBuilder text = new StringBuilder();
        for (Token token : part.tokens()) {
            text.append(token.gap());
            if (token.isParameter()) {
                // A space keeps the literal from becoming part of the preceding word.
                boolean afterWord = !text.isEmpty() && Character.isLetterOrDigit(text.charAt(text.length() - 1));
                cut(text.append(afterWord ? " " : ""), token.parameter());
            } else if (multiplied.contains(token)) {
                cut(text.append('(').append(token.source()).append(" * "), factor);
                text.append(')');
            } else {
                text.append(token.source());
            }
        }
        texts.add(text.toString());
    }

    private void cut(StringBuilder text, int argument) {
        texts.add(text.toString());
        arguments.add(argument);
        text.setLength(0);
    }

    /** Returns the SQL with each parameter replaced by the literal that has the parameter's index. */
    String with(List<String> literals) {
        StringBuilder sql = new StringBuilder(texts.get(0));
        for (int i = 0; i < arguments.size(); i++) {
            sql.append(literals.get(arguments.get(i))).append(texts.get(i + 1));
        }
        return sql.toString();
    }

    /** Returns the SQL with every parameter replaced by the same literal, or by a question mark. */
    String withAll(String literal) {
        return String.join(literal, texts);
    }
}
