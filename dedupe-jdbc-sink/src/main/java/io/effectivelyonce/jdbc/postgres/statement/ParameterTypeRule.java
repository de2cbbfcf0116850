package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.sql.ParameterPlace;
import io.effectivelyonce.jdbc.sql.ParameterPlace.Call;
import io.effectivelyonce.jdbc.sql.ParameterPlace.Span;
import io.effectivelyonce.jdbc.statement.StatementParameter;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.PostgresErrorCodes;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Requires a cast for each parameter whose type PostgreSQL would otherwise guess. A Java application sends each value
 * with a type, whereas here PostgreSQL infers the type from the statement. A parameter needs no cast in a
 * <em>plain</em> place, where a column or a routine declares its type. Anywhere else the server guesses:
 * {@code :discount / 100} is an integer division, and {@code :paid >= :total} compares strings. The values can't
 * determine the type either, because JSON has no timestamps, and writes 15.0 as 15.
 */
public final class ParameterTypeRule {
    /**
     * Tells whether exactly one routine takes a call, and declares the types of all its arguments. Among several, the
     * server would choose by the guessed type. The parameters are the name, the schema, and the number of arguments.
     */
    private static final String HAS_ONE_SIGNATURE = """
            SELECT count(*) = 1 AND bool_and(NOT EXISTS (
                SELECT FROM pg_type WHERE oid = ANY (proargtypes) AND typtype = 'p'))
            FROM pg_proc AS routine JOIN pg_namespace AS schema ON schema.oid = pronamespace,
                (SELECT ?::name AS name, ?::name AS qualifier, ?::int AS arguments) AS call
            WHERE proname = name AND (nspname = qualifier OR (qualifier = '' AND nspname = ANY (current_schemas(true))))
                AND arguments >= pronargs - pronargdefaults
                AND (provariadic <> 0 OR arguments <= CASE prokind
                    WHEN 'p' THEN coalesce(cardinality(proallargtypes), pronargs) ELSE pronargs END)""";

    private static final String CASTS = "Cast each of them at that position to the type of its values: ::numeric for"
            + " a number that can have a fraction, ::int or ::bigint for an integer, ::text, ::boolean, ::uuid,"
            + " ::date, ::timestamptz for a timestamp with an offset, ::timestamp for one without, ::jsonb for a"
            + " document, or an array such as ::text[] for a list. A cast to a type other than the guessed one can"
            + " change computed values, so if rows are looked up by those values, correct the rows first";

    /** Matches the number of a parameter in the errors 42P18 and 42P08, in any language. */
    private static final Pattern PARAMETER_NUMBER = Pattern.compile("\\$(\\d+)");

    private final Connection connection;
    private final StatementConfig statement;
    private final List<PostgresType> types;
    private final Map<Call, Boolean> hasOneSignature = new HashMap<>();

    /** The indexes of the parameters for which the server finds no type at all. */
    private final Set<Integer> untyped;

    private ParameterTypeRule(
            Connection connection, StatementConfig statement, List<PostgresType> types, Set<Integer> untyped) {
        this.untyped = untyped;
        this.connection = connection;
        this.statement = statement;
        this.types = types;
    }

    /** Returns the message that rejects a statement, if any parameter needs a cast. */
    public static Optional<String> problem(Connection connection, StatementConfig statement) throws SQLException {
        List<String> names = describe(connection, statement.sql().bareDriverText());
        return problem(connection, statement, names, PostgresType.named(connection, names));
    }

    /**
     * @param names the parameters' types as the driver names them
     * @param types the same with base types in place of domains
     */
    static Optional<String> problem(
            Connection connection, StatementConfig statement, List<String> names, List<PostgresType> types)
            throws SQLException {
        List<StatementParameter> guessed = new ParameterTypeRule(connection, statement, types, Set.of()).guessed();
        if (guessed.isEmpty()) {
            return Optional.empty();
        }
        StringJoiner places = new StringJoiner(", ");
        StringBuilder lists = new StringBuilder();
        for (StatementParameter parameter : guessed) {
            ParameterPlace place = parameter.place();
            places.add(
                    place.written() + " at position " + place.position() + " (" + names.get(parameter.index()) + ")");
            if (place.standsForRows()) {
                lists.append(". For a list of rows, ").append(ArgumentEncoder.adviceForList(place));
            }
        }
        return Optional.of("statement '" + statement + "' lets PostgreSQL guess the type of " + places
                + ". With a guessed type, 15 / 100 can be 0, and 90 greater than 100. " + CASTS + lists);
    }

    /**
     * Returns the message for a statement that the server can't describe. The server reports only the first parameter
     * without a type, and only by its number. So each such parameter is cast on trial, until the server describes the
     * statement.
     *
     * @param failure the server's error, which is reported unless missing casts explain it
     */
    public static String explainFailure(Connection connection, StatementConfig statement, String failure)
            throws SQLException {
        Set<Integer> untyped = new HashSet<>();
        Optional<List<String>> names = describeWithCasts(connection, statement, untyped);
        if (names.isPresent() && !untyped.isEmpty()) {
            List<PostgresType> types = PostgresType.named(connection, names.get());
            return "statement '" + statement + "' needs a cast, as in :name::TYPE, for "
                    + places(new ParameterTypeRule(connection, statement, types, untyped).guessed())
                    + ", because PostgreSQL finds no type there or would guess one. " + CASTS;
        }
        List<StatementParameter> undeclared =
                new ParameterTypeRule(connection, statement, List.of(), untyped).withoutDeclaredType();
        return undeclared.isEmpty()
                ? failure
                : failure + ". No column or routine declares the type of " + places(undeclared) + ". " + CASTS;
    }

    /** Adds to {@code untyped}, and returns the types; empty if the statement has another error. */
    private static Optional<List<String>> describeWithCasts(
            Connection connection, StatementConfig statement, Set<Integer> untyped) {
        Expression sql = statement.sql().expression();
        while (true) {
            Map<Token, String> marks = sql.tokens().stream()
                    .filter(Token::isParameter)
                    .collect(Collectors.toMap(token -> token, token -> markOf(token, untyped)));
            try {
                return Optional.of(describe(connection, sql.driverText(marks)));
            } catch (SQLException e) {
                Matcher number = PARAMETER_NUMBER.matcher(String.valueOf(e.getMessage()));
                if (!PostgresErrorCodes.isUntypedParameter(e)
                        || !number.find()
                        || !untyped.add(Integer.parseInt(number.group(1)) - 1)) {
                    return Optional.empty();
                }
            }
        }
    }

    private static String markOf(Token token, Set<Integer> untyped) {
        return untyped.contains(token.parameter()) ? " ?::text " : " ? ";
    }

    private static String places(List<StatementParameter> parameters) {
        return parameters.stream()
                .map(parameter -> parameter.place().written() + " at position "
                        + parameter.place().position())
                .collect(Collectors.joining(", "));
    }

    /** Returns the parameters that are in no plain place, as far as the text shows without the server's types. */
    private List<StatementParameter> withoutDeclaredType() throws SQLException {
        List<StatementParameter> undeclared = new ArrayList<>();
        for (StatementParameter parameter : StatementParameter.in(statement)) {
            ParameterPlace place = parameter.place();
            boolean mayBePlain = place.isColumnValue()
                    || place.coalesceAsColumnValue().isPresent()
                    || place.isComparedWithColumn()
                    || place.isAmountOfIncrement()
                    || place.isConcatenated()
                    || place.list().matches("any|some|all")
                    || (place.call().isPresent() && hasOneSignature(place.call().get()));
            if (untyped.contains(parameter.index()) || !(place.hasCast() || mayBePlain)) {
                undeclared.add(parameter);
            }
        }
        return undeclared;
    }

    private List<StatementParameter> guessed() throws SQLException {
        List<StatementParameter> guessed = new ArrayList<>();
        for (StatementParameter parameter : StatementParameter.in(statement)) {
            if (untyped.contains(parameter.index()) || (!parameter.place().hasCast() && !isPlain(parameter))) {
                guessed.add(parameter);
            }
        }
        Map<Span, PostgresType> columns = columnTypesOf(guessed);
        guessed.removeIf(parameter -> parameter
                .place()
                .coalesceAsColumnValue()
                .map(columns::get)
                .filter(column -> areAlike(column, types.get(parameter.index())))
                .isPresent());
        return guessed;
    }

    private boolean isPlain(StatementParameter parameter) throws SQLException {
        ParameterPlace place = parameter.place();
        PostgresType type = types.get(parameter.index());
        // These two types hold every number and every truth value exactly, and take nothing else.
        if (type.name().matches("numeric|bool") || place.isColumnValue() || place.isComparedWithColumn()) {
            return true;
        }
        if (place.isAmountOfIncrement()) {
            // With other types the minus means something else, as in doc - :position.
            return type.isNumber() || type.isInterval();
        }
        if (type.isText() && (place.isConcatenated() || parameter.source().isFromEventId())) {
            return true;
        }
        return (type.isArray() && place.list().matches("any|some|all"))
                || (place.call().isPresent() && hasOneSignature(place.call().get()));
    }

    private boolean hasOneSignature(Call call) throws SQLException {
        if (!hasOneSignature.containsKey(call)) {
            hasOneSignature.put(
                    call, Catalog.isTrue(connection, HAS_ONE_SIGNATURE, call.name(), call.schema(), call.arguments()));
        }
        return hasOneSignature.get(call);
    }

    private static boolean areAlike(PostgresType one, PostgresType other) {
        return one.equals(other) || (one.isText() && other.isText());
    }

    /**
     * Returns the type of each column whose value is a COALESCE with one of these parameters. The server reports it for
     * a statement in which a bare parameter replaces each such call.
     */
    private Map<Span, PostgresType> columnTypesOf(List<StatementParameter> parameters) throws SQLException {
        Map<Integer, Span> callsByBegin = new HashMap<>();
        parameters.forEach(parameter ->
                parameter.place().coalesceAsColumnValue().ifPresent(call -> callsByBegin.put(call.from(), call)));
        if (callsByBegin.isEmpty()) {
            return Map.of();
        }
        List<Token> kept = new ArrayList<>();
        Map<Token, String> marks = new HashMap<>();
        Map<Span, Integer> indexes = new HashMap<>();
        int at = 0;
        while (at < statement.sql().tokens().size()) {
            Token token = statement.sql().tokens().get(at);
            Span call = callsByBegin.get(at);
            if (call != null) {
                indexes.put(call, marks.size());
            }
            if (call != null || token.isParameter()) {
                marks.put(token, markOf(token, untyped));
            }
            kept.add(token);
            at = call == null ? at + 1 : call.to();
        }
        List<String> names;
        try {
            names = describe(connection, new Expression(kept).driverText(marks));
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(DatabaseKind.POSTGRES, e).kind() == DatabaseException.Kind.ENVIRONMENT) {
                throw e;
            }
            // After SELECT DISTINCT or in a UNION, a column doesn't pass its type to a parameter.
            return Map.of();
        }
        List<PostgresType> described = PostgresType.named(connection, names);
        Map<Span, PostgresType> columns = new HashMap<>();
        indexes.forEach((call, index) -> columns.put(call, described.get(index)));
        return columns;
    }

    /** An error doesn't abort the caller's transaction, if there is one. */
    private static List<String> describe(Connection connection, String sql) throws SQLException {
        Savepoint before = connection.getAutoCommit() ? null : connection.setSavepoint();
        try (PreparedStatement described = connection.prepareStatement(sql)) {
            return StatementExecutor.types(described);
        } finally {
            if (before != null && !connection.isClosed()) {
                connection.rollback(before);
            }
        }
    }
}
