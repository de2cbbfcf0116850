package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sql.ParameterPlace;
import io.effectivelyonce.jdbc.statement.StatementParameter;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the parameters whose type PostgreSQL guesses so that the result differs from a Java application's, which sends
 * each value with a type. These findings need no record; {@link GuessedValueChecks} has those that do. Each advice
 * names the type to cast to, because a cast to the guessed type would keep the fault.
 */
public final class GuessedTypes {
    /** These functions exist for numeric and for float8, and the server prefers float8. */
    private static final Set<String> PREFER_FLOAT = Set.of(
            "abs", "round", "ceil", "ceiling", "floor", "trunc", "sign", "sqrt", "power", "pow", "exp", "ln", "log",
            "log10");

    private GuessedTypes() {}

    /**
     * Returns the warnings for a statement, each with its parameter's name. For most statements, the server isn't
     * asked.
     */
    public static List<String> warnings(Connection connection, StatementConfig statement) throws SQLException {
        List<StatementParameter> suspects = StatementParameter.in(statement).stream()
                .filter(parameter -> isSuspect(parameter.place()))
                .toList();
        if (suspects.isEmpty()) {
            return List.of();
        }
        List<String> warnings = new ArrayList<>();
        try (PreparedStatement described =
                connection.prepareStatement(statement.sql().bareDriverText())) {
            List<String> types = StatementExecutor.types(described, statement);
            for (StatementParameter suspect : suspects) {
                warning(suspect.place(), types.get(suspect.index()))
                        .ifPresent(warning -> warnings.add(suspect + ": " + warning));
            }
        }
        return warnings;
    }

    private static boolean isSuspect(ParameterPlace place) {
        return place.isInDivision() || PREFER_FLOAT.contains(place.list()) || place.precedesTimeZone();
    }

    /** @param type the type that the server has given to the parameter */
    static Optional<String> warning(ParameterPlace place, String type) {
        if (place.hasCast()) {
            return Optional.empty();
        }
        String name = place.written();
        if (type.matches("int[248]") && place.isInDivision()) {
            return Optional.of("PostgreSQL takes it for an integer, so the division can cut off its fraction, as 15 /"
                    + " 100 gives 0. Write " + name + "::numeric to keep the fraction, or " + name
                    + "::bigint only if you want it cut off.");
        }
        if (type.equals("float8") && PREFER_FLOAT.contains(place.list())) {
            return Optional.of("PostgreSQL takes it for a floating-point number in " + place.list()
                    + "(), so the result can be inexact, and 2.5 is rounded to 2. Write " + name
                    + "::numeric for an exact result, or " + name + "::float8 only if you want a double.");
        }
        if (place.precedesTimeZone()) {
            return Optional.of("PostgreSQL takes it for a time with time zone, so a local time is converted in the"
                    + " wrong direction. Write " + name + "::timestamp if its values have no offset, or " + name
                    + "::timestamptz if they have one.");
        }
        return Optional.empty();
    }
}
