package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A part of a statement that is cut at its parameters, so that each execution only has to insert its literals. */
final class SqlTemplate {
    /** The text before each gap, and at the end the text after the last. */
    private final List<String> texts = new ArrayList<>();

    /** For each gap the index of its argument. */
    private final List<Integer> arguments = new ArrayList<>();

    SqlTemplate(Expression part) {
        this(part, Set.of(), -1);
    }

    /** @param multiplied integers of the statement that are multiplied by the argument with the index {@code factor} */
    SqlTemplate(Expression part, Set<Token> multiplied, int factor) {
        StringBuilder text = new StringBuilder();
        for (Token token : part.tokens()) {
            text.append(token.gap());
            if (token.isParameter()) {
                // a literal must not become part of the word before it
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

    /** The text with one literal for each of the statement's parameters. */
    String with(List<String> literals) {
        StringBuilder sql = new StringBuilder(texts.get(0));
        for (int i = 0; i < arguments.size(); i++) {
            sql.append(literals.get(arguments.get(i))).append(texts.get(i + 1));
        }
        return sql.toString();
    }

    /** The text with the same literal or placeholder for all parameters. */
    String withAll(String literal) {
        return String.join(literal, texts);
    }
}
