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
import java.util.stream.Stream;

/**
 * Proves that expressions neither read nor write other rows. They may call only functions of the server and its extensions that are
 * immutable, or built-in, stable and safe in parallel queries, and the few that are named here. Overloads aren't told apart.
 */
final class CalledFunctions {
    /** The resource of all functions whose values rise with time. */
    private static final String CLOCK = "the clock";

    private static final Set<String> RISING =
            Set.of("clock_timestamp", "timeofday", "uuidv7", "uuid_generate_v1", "uuid_generate_v1mc");
    private static final Set<String> RANDOM =
            Set.of("random", "gen_random_uuid", "gen_random_bytes", "uuidv4", "uuid_generate_v4");
    private static final Set<String> SAME_IN_TRANSACTION = Set.of("age", "txid_current", "pg_current_xact_id");

    /** These two match SQL as the server prints it. */
    private static final Pattern NEXTVAL = Pattern.compile("nextval\\('((?:[^']|'')+)'::regclass\\)");

    private static final Pattern CALL = Pattern.compile("(\\w+)\"?\\(");

    /** Objects with an OID below 16384 are built in. An operator or cast can be used without being named, so all of them count. */
    private static final String OBSTACLE = """
            WITH functions AS NOT MATERIALIZED (
                SELECT p.*, p.oid < 16384 OR EXISTS (SELECT FROM pg_depend
                    WHERE classid = 'pg_proc'::regclass AND objid = p.oid AND deptype = 'e') AS shipped FROM pg_proc p)
            SELECT 'it calls function ' || proname FROM functions
            WHERE proname = ANY (?::text[]::name[]) AND NOT (shipped AND NOT proretset AND (
                provolatile = 'i' OR proname = ANY (?::text[])
                OR oid < 16384 AND provolatile = 's' AND proparallel = 's' AND proname <> 'statement_timestamp'))
            UNION ALL
            SELECT 'it may use domain ' || typname FROM pg_type WHERE typname = ANY (?::text[]::name[]) AND typtype = 'd'
            UNION ALL
            SELECT 'an operator or cast may call function ' || proname FROM functions
            WHERE ? AND NOT shipped AND oid IN (SELECT oprcode::oid FROM pg_operator WHERE oid >= 16384
                                               UNION ALL SELECT castfunc FROM pg_cast WHERE oid >= 16384)""";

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
        Set<String> functions = collect(statement, Expression::qualifiedNames);
        functions.removeAll(table.columns().keySet());
        functions.addAll(of(statement));
        for (String sql : defaults) {
            NEXTVAL.matcher(sql).results().forEach(call -> sources.add("sequence " + call.group(1)));
            addCalls(NEXTVAL.matcher(sql).replaceAll(""), functions);
        }
        table.checks().forEach(check -> addCalls(check.definition(), functions));
        refuseUnknown(connection, statement, functions);
        if (!Collections.disjoint(functions, RISING)) {
            sources.add(CLOCK);
        }
        return sources;
    }

    private static void addCalls(String sql, Set<String> functions) {
        CALL.matcher(sql).results().forEach(call -> functions.add(call.group(1)));
    }

    private static void refuseUnknown(Connection connection, TableStatement statement, Set<String> functions)
            throws SQLException, NotCombinableException {
        List<String> known = Stream.of(RISING, RANDOM, SAME_IN_TRANSACTION)
                .flatMap(Set::stream)
                .toList();
        Optional<String> obstacle = Sql.text(
                connection,
                OBSTACLE,
                Catalog.array(connection, functions),
                Catalog.array(connection, known),
                Catalog.array(connection, collect(statement, Expression::names)),
                statement.expressions().stream().anyMatch(each -> each.tokens().size() > 1));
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
