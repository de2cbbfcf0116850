package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.sql.Expression;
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
 * Proves that the expressions of a statement neither read nor write other rows. They may call only immutable functions
 * of the server and its extensions, the functions behind built-in operators and casts, and the functions that this
 * class lists. Functions are matched by name, so all overloads must be harmless.
 *
 * <p>The sink needs this proof before it combines the executions of a statement for several events into one. If the
 * proof fails, a {@link NotCombinableException} gives the reason, and the executions stay separate.
 */
public final class CalledFunctions {
    /** Names the clock as a source of values that reveal the order of executions, like a sequence. */
    private static final String CLOCK = "the clock";

    /** These functions return a higher value with each call, and so reveal the order of executions. */
    private static final Set<String> RISING =
            Set.of("clock_timestamp", "timeofday", "uuidv7", "uuid_generate_v1", "uuid_generate_v1mc");

    private static final Set<String> RANDOM =
            Set.of("random", "gen_random_uuid", "gen_random_bytes", "uuidv4", "uuid_generate_v4");

    /** These functions depend only on their arguments and on settings, such as the time zone. */
    private static final String FORMATTING =
            "array_to_json,array_to_string,concat,concat_ws,convert_from,convert_to,current_database,current_schema,current_setting,"
                    + "date_add,date_part,date_subtract,date_trunc,extract,format,json_build_array,json_build_object,jsonb_build_array,"
                    + "jsonb_build_object,length,make_timestamptz,overlaps,plainto_tsquery,quote_literal,quote_nullable,row_to_json,"
                    + "timestamptz,timezone,to_char,to_date,to_json,to_jsonb,to_number,to_timestamp,to_tsquery,to_tsvector,unaccent";

    /**
     * These functions return the same value for all executions in a transaction, whether the executions are combined or
     * not.
     */
    private static final List<String> SAME_IN_TRANSACTION =
            List.of("now", "transaction_timestamp", "age", "txid_current", "pg_current_xact_id");

    /** This pattern and the next match SQL in the form in which the server prints it. */
    private static final Pattern NEXTVAL = Pattern.compile("nextval\\('((?:[^']|'')+)'::regclass\\)");

    private static final Pattern CALL = Pattern.compile("(\\w+)\"?\\(");

    /**
     * This condition is true if the function {@code p} belongs to the server or to an extension. Objects with an OID
     * below 16384 are built in.
     */
    private static final String SHIPPED =
            "(p.oid < 16384 OR EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = p.oid AND deptype = 'e'))";

    /**
     * This condition is true if the function {@code p} depends neither on rows nor on its transaction. It must be
     * shipped, return one value, and be immutable, listed in this class, or the stable function of a built-in operator
     * or cast.
     */
    private static final String HARMLESS = """
            ({shipped} AND NOT proretset AND (provolatile = 'i' OR proname = ANY ('{{listed}}') OR provolatile = 's' AND p.oid < 16384
                AND p.oid IN (SELECT oprcode::oid FROM pg_operator UNION ALL SELECT castfunc FROM pg_cast)))\
            """.replace("{shipped}", SHIPPED)
            .replace("{listed}", FORMATTING + "," + String.join(",", RISING) + "," + String.join(",", RANDOM));

    /**
     * Selects the reasons why a statement's calls are not known to be harmless. A statement can use a user-defined
     * operator or cast without naming its function, so all such operators and casts count. The parameters are:
     *
     * <ol>
     *   <li>the names of the functions that the statement may call
     *   <li>the names of further built-in functions that are allowed
     *   <li>all names in the statement's expressions, of which any may be a domain
     *   <li>the OIDs of the types that {@link ReachedTables} has checked already
     *   <li>whether the statement may use an operator or a cast
     * </ol>
     */
    private static final String OBSTACLE = """
            SELECT 'it calls function ' || proname FROM pg_proc p
            WHERE proname = ANY (?::text[]::name[]) AND NOT {harmless} AND NOT (p.oid < 16384 AND proname = ANY (?::text[]))
            UNION ALL
            SELECT 'it may use domain ' || typname FROM pg_type WHERE typname = ANY (?::text[]::name[]) AND typtype = 'd'
                AND oid::text <> ALL (?::text[])
            UNION ALL
            SELECT 'an operator or cast may call function ' || proname FROM pg_proc p
            WHERE ? AND NOT {shipped} AND oid IN (SELECT oprcode::oid FROM pg_operator WHERE oid >= 16384
                                           UNION ALL SELECT castfunc FROM pg_cast WHERE oid >= 16384)""".replace("{harmless}", HARMLESS).replace("{shipped}", SHIPPED);

    private CalledFunctions() {}

    /**
     * Checks the expressions of a statement, and the defaults and checks of its table.
     *
     * @param defaults the SQL of the defaults that the statement uses
     * @return the sources of values that reveal the order of executions: sequences and the clock
     */
    static Set<String> requireHarmless(
            CatalogCache catalog, TableStatement statement, TargetTable table, List<String> defaults)
            throws SQLException, NotCombinableException {
        Set<String> sources = new TreeSet<>();
        Set<String> functions = mayCall(statement, table.columns().keySet());
        for (String sql : defaults) {
            sources.addAll(orderSources(sql));
            addCalls(NEXTVAL.matcher(sql).replaceAll(""), functions);
        }
        table.checks().forEach(check -> addCalls(check.definition(), functions));
        refuseUnlisted(catalog, statement.expressions(), table.reached().types(), functions, SAME_IN_TRANSACTION);
        if (!Collections.disjoint(functions, RISING) || table.reached().triggerReadsClock()) {
            sources.add(CLOCK);
        }
        return sources;
    }

    /** Returns the OIDs of those of these functions that depend neither on rows nor on their transaction. */
    static List<String> harmlessAmong(Connection connection, List<String> oids) throws SQLException {
        String query = "SELECT oid FROM pg_proc p WHERE oid = ANY (?::text[]::oid[]) AND " + HARMLESS;
        return oids.isEmpty() ? oids : Sql.texts(connection, query, Catalog.array(connection, oids));
    }

    /** Returns the sequences from which a default takes values, and the clock if the default reads it. */
    public static Set<String> orderSources(String sql) {
        Set<String> sources = new TreeSet<>();
        NEXTVAL.matcher(sql).results().forEach(call -> sources.add("sequence " + call.group(1)));
        if (CALL.matcher(sql).results().anyMatch(call -> RISING.contains(call.group(1)))) {
            sources.add(CLOCK);
        }
        return sources;
    }

    private static void addCalls(String sql, Set<String> functions) {
        CALL.matcher(sql).results().forEach(call -> functions.add(call.group(1)));
    }

    /**
     * Returns the names of the functions that the statement may call. In {@code row.name}, a name that is not a column
     * may be a function that is called with the row.
     */
    private static Set<String> mayCall(TableStatement statement, Set<String> columns) {
        Set<String> functions = collect(statement, Expression::qualifiedNames);
        functions.removeAll(columns);
        functions.addAll(calledBy(statement));
        return functions;
    }

    /**
     * Checks the expressions of a statement, without those of its table.
     *
     * @param alsoAllowed further built-in functions that the statement may call
     */
    static void refuseUnknown(
            CatalogCache catalog, TableStatement statement, TargetTable table, List<String> alsoAllowed)
            throws SQLException, NotCombinableException {
        Set<String> functions = mayCall(statement, table.columns().keySet());
        refuseUnlisted(catalog, statement.expressions(), table.reached().types(), functions, alsoAllowed);
    }

    /**
     * Throws unless the expressions and the functions are known to be harmless.
     *
     * @param checkedTypes the OIDs of the types whose checks {@link ReachedTables} has examined
     * @param alsoAllowed further built-in functions that may be called
     */
    static void refuseUnlisted(
            CatalogCache catalog,
            List<Expression> expressions,
            List<String> checkedTypes,
            Set<String> functions,
            List<String> alsoAllowed)
            throws SQLException, NotCombinableException {
        NotCombinableException.refuseIf(
                expressions.stream().anyMatch(Expression::hasRelativeTime),
                "a string in it has a word such as 'now' or 'today', which may stand for now()");
        Set<String> names =
                expressions.stream().flatMap(each -> each.names().stream()).collect(Collectors.toSet());
        boolean mayUseOperator = expressions.stream()
                .anyMatch(each -> !each.isEmpty() && each.bareParameter().isEmpty());
        Optional<String> obstacle = catalog.text(OBSTACLE, functions, alsoAllowed, names, checkedTypes, mayUseOperator);
        if (obstacle.isPresent()) {
            throw new NotCombinableException(obstacle.get());
        }
    }

    /** Returns whether the SQL takes a value from a sequence or the clock. */
    static boolean revealsOrder(Expression sql) {
        return sql.calls().stream().anyMatch(name -> RISING.contains(name) || name.equals("nextval"));
    }

    /** Returns the functions that the statement's SQL calls. */
    static Set<String> calledBy(TableStatement statement) {
        return collect(statement, Expression::calls);
    }

    /** Returns whether the statement's SQL calls a function that returns a different value each time. */
    static boolean callsVaryingFunction(TableStatement statement) {
        return calledBy(statement).stream().anyMatch(name -> RISING.contains(name) || RANDOM.contains(name));
    }

    static Set<String> collect(TableStatement statement, Function<Expression, Set<String>> names) {
        return statement.expressions().stream()
                .map(names)
                .flatMap(Set::stream)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
