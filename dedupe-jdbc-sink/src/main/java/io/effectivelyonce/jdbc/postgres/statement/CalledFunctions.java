package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.sql.Expression;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Proves that expressions neither read nor write other rows. They may call only functions of the server and its extensions that are
 * immutable, those behind the server's own operators and casts, and the ones that are named here. Overloads aren't told apart.
 */
final class CalledFunctions {
    /** The resource of all functions whose values rise with time. */
    private static final String CLOCK = "the clock";

    private static final Set<String> RISING =
            Set.of("clock_timestamp", "timeofday", "uuidv7", "uuid_generate_v1", "uuid_generate_v1mc");
    private static final Set<String> RANDOM =
            Set.of("random", "gen_random_uuid", "gen_random_bytes", "uuidv4", "uuid_generate_v4");

    /** They depend only on their arguments and on settings, such as the time zone. */
    private static final String FORMATTING =
            "array_to_json,array_to_string,concat,concat_ws,convert_from,convert_to,current_database,current_schema,current_setting,"
                    + "date_add,date_part,date_subtract,date_trunc,extract,format,json_build_array,json_build_object,jsonb_build_array,"
                    + "jsonb_build_object,length,make_timestamptz,overlaps,plainto_tsquery,quote_literal,quote_nullable,row_to_json,"
                    + "timestamptz,timezone,to_char,to_date,to_json,to_jsonb,to_number,to_timestamp,to_tsquery,to_tsvector,unaccent";

    /** Executions that share a transaction get the same value from these, whether they are combined or not. */
    private static final List<String> SAME_IN_TRANSACTION =
            List.of("now", "transaction_timestamp", "age", "txid_current", "pg_current_xact_id");

    /** These two match SQL as the server prints it. */
    private static final Pattern NEXTVAL = Pattern.compile("nextval\\('((?:[^']|'')+)'::regclass\\)");

    private static final Pattern CALL = Pattern.compile("(\\w+)\"?\\(");

    /** True if the function {@code p} is the server's or an extension's. Objects with an OID below 16384 are built in. */
    private static final String SHIPPED =
            "(p.oid < 16384 OR EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = p.oid AND deptype = 'e'))";

    /** True if the function {@code p} sees neither rows nor anything of its transaction. */
    static final String HARMLESS =
            """
            (%s AND NOT proretset AND (provolatile = 'i' OR proname = ANY ('{%s,%s,%s}') OR provolatile = 's' AND p.oid < 16384
                AND p.oid IN (SELECT oprcode::oid FROM pg_operator UNION ALL SELECT castfunc FROM pg_cast)))""".formatted(SHIPPED, FORMATTING, String.join(",", RISING), String.join(",", RANDOM));

    /** An operator or cast can be used without being named, so all of them count. */
    private static final String OBSTACLE = """
            SELECT 'it calls function ' || proname FROM pg_proc p
            WHERE proname = ANY (?::text[]::name[]) AND NOT %s AND NOT (p.oid < 16384 AND proname = ANY (?::text[]))
            UNION ALL
            SELECT 'it may use domain ' || typname FROM pg_type WHERE typname = ANY (?::text[]::name[]) AND typtype = 'd'
            UNION ALL
            SELECT 'an operator or cast may call function ' || proname FROM pg_proc p
            WHERE ? AND NOT %s AND oid IN (SELECT oprcode::oid FROM pg_operator WHERE oid >= 16384
                                           UNION ALL SELECT castfunc FROM pg_cast WHERE oid >= 16384)""".formatted(HARMLESS, SHIPPED);

    private CalledFunctions() {}

    /**
     * Checks the expressions of a statement, and those of its table.
     *
     * @param defaults the SQL of the defaults that the statement uses
     * @return the sources of values that show the order of executions: sequences and the clock
     */
    static Set<String> check(Connection connection, TableStatement statement, TargetTable table, List<String> defaults)
            throws SQLException, NotCombinableException {
        Set<String> sources = new TreeSet<>();
        Set<String> functions = mayCall(statement, table.columns().keySet());
        for (String sql : defaults) {
            NEXTVAL.matcher(sql).results().forEach(call -> sources.add("sequence " + call.group(1)));
            addCalls(NEXTVAL.matcher(sql).replaceAll(""), functions);
        }
        table.checks().forEach(check -> addCalls(check.definition(), functions));
        refuseUnlisted(connection, statement, functions, SAME_IN_TRANSACTION);
        if (!Collections.disjoint(functions, RISING)) {
            sources.add(CLOCK);
        }
        return sources;
    }

    private static void addCalls(String sql, Set<String> functions) {
        CALL.matcher(sql).results().forEach(call -> functions.add(call.group(1)));
    }

    /** A name after a dot that is no column may be a function, which is called with the row. */
    private static Set<String> mayCall(TableStatement statement, Set<String> columns) {
        Set<String> functions = collect(statement, Expression::qualifiedNames);
        functions.removeAll(columns);
        functions.addAll(of(statement));
        return functions;
    }

    /**
     * Checks the expressions of a statement alone.
     *
     * @param known further built-in functions that it may call
     */
    static void refuseUnknown(Connection connection, TableStatement statement, Set<String> columns, List<String> known)
            throws SQLException, NotCombinableException {
        refuseUnlisted(connection, statement, mayCall(statement, columns), known);
    }

    private static void refuseUnlisted(
            Connection connection, TableStatement statement, Set<String> functions, List<String> known)
            throws SQLException, NotCombinableException {
        NotCombinableException.refuseIf(
                statement.expressions().stream().anyMatch(Expression::hasRelativeTime),
                "a string in it has a word such as 'now' or 'today', which may stand for now()");
        Optional<String> obstacle = Sql.text(
                connection,
                OBSTACLE,
                Catalog.array(connection, functions),
                Catalog.array(connection, known),
                Catalog.array(connection, collect(statement, Expression::names)),
                statement.expressions().stream()
                        .anyMatch(
                                each -> !each.isEmpty() && each.bareParameter().isEmpty()));
        if (obstacle.isPresent()) {
            throw new NotCombinableException(obstacle.get());
        }
    }

    /** The functions that the text of a statement calls. */
    static Set<String> of(TableStatement statement) {
        return collect(statement, Expression::calls);
    }

    /** Whether the text of a statement calls a function that has another value each time. */
    static boolean vary(TableStatement statement) {
        return of(statement).stream().anyMatch(name -> RISING.contains(name) || RANDOM.contains(name));
    }

    static Set<String> collect(TableStatement statement, Function<Expression, Set<String>> names) {
        return statement.expressions().stream()
                .map(names)
                .flatMap(Set::stream)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
