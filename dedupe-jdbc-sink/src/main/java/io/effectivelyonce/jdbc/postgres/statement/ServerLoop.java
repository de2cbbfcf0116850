package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.postgres.encoding.ValueEncoder;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.Token;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Runs executions of any of the statements in their order, in a DO block. The server then parses and plans each statement once for many
 * executions, also behind a pooler. A DO block has no parameters, so the arguments are bound to a setting of the transaction, and the
 * numbers of rows come back in it.
 */
final class ServerLoop {
    /** Fewer executions don't make up for compiling the block. */
    static final int FEW = 50;

    /** Each block plans anew. That ends the sequential scans of a small table, which grows by a version with each update. */
    private static final int MOST_EXECUTIONS = 2_000;

    private static final int MOST_CHARACTERS = 1_000_000;

    /** What gives another result in a block. */
    private static final List<String> OF_CLIENT_STATEMENT =
            List.of("statement_timestamp", "current_query", "pg_stat_activity", "pg_context");

    /**
     * The array has for each execution the position of its statement, and then its arguments. The loop ends early if it is slow, since
     * statement_timeout is meant for one execution and applies to the whole block.
     */
    private static final String BLOCK = """
            #variable_conflict use_column
            DECLARE
                "loop input" text[] := current_setting('effectively_once.loop');
                "loop at" int := 1;
                "loop end" timestamptz := clock_timestamp() + interval '0.1 s';
                "loop row" record;
                "loop count" int;
                "loop counts" int[] := '{}';
            BEGIN
                LOOP
                    CASE "loop input"["loop at"]
                    %s
                    ELSE EXIT;
                    END CASE;
                    "loop counts" := array_append("loop counts", "loop count");
                    EXIT WHEN clock_timestamp() > "loop end";
                END LOOP;
                PERFORM set_config('effectively_once.loop', "loop counts"::text, true);
            END""";

    private final Connection connection;
    private final String sql;

    /** An execution, with the text of each argument. */
    record Execution(StatementExecutor statement, List<String> arguments) {}

    private ServerLoop(Connection connection, String block) {
        String quote = "$loop$";
        for (int i = 0; block.contains(quote); i++) {
            quote = "$loop" + i + "$";
        }
        this.connection = connection;
        this.sql = "SELECT set_config('effectively_once.loop', ?, true) IS NULL; DO " + quote + block + quote
                + "; SELECT current_setting('effectively_once.loop')::int[]";
    }

    /** Must be called outside of transactions, because the server may refuse the block. */
    static ServerLoop of(Connection connection, List<StatementExecutor> statements, PostgresReach reach)
            throws SQLException, NotCombinableException {
        Optional<String> use = reach.useOf(OF_CLIENT_STATEMENT);
        refuseIf(use.isPresent(), use.orElse(""));
        StringBuilder cases = new StringBuilder();
        for (StatementExecutor statement : statements) {
            for (String type : statement.types()) {
                refuseIf(
                        Catalog.isTrue(
                                connection,
                                "SELECT typcategory IN ('C', 'P') FROM pg_type WHERE oid = to_regtype(?)",
                                PostgresType.quoted(type)),
                        "a parameter has the type " + type);
            }
            refuseIf(statement.isCall() && statement.returnsRows(), statement + " calls a procedure that has results");
            cases.append(caseOf(statement));
        }
        ServerLoop loop = new ServerLoop(connection, BLOCK.formatted(cases));
        try {
            loop.send(List.of());
        } catch (SQLException e) {
            refuseIf(
                    SqlStateClassifier.causeOf(DatabaseKind.POSTGRES, e).kind() != Kind.ENVIRONMENT,
                    SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "the DO block", e)
                            .getMessage());
            throw e;
        }
        return loop;
    }

    /** The arguments are assigned, not cast: a cast would cut a text that is too long for a domain. */
    private static String caseOf(StatementExecutor statement) {
        List<String> types = statement.types();
        StringBuilder text = new StringBuilder();
        for (Token token : statement.tokens()) {
            text.append(token.gap()).append(token.isParameter() ? variable(token.parameter()) : token.source());
        }
        String declarations = SqlFragments.joined(
                types.size(),
                "",
                i -> variable(i) + PostgresType.quoted(types.get(i)) + " := \"loop input\"[\"loop at\" + " + (i + 1)
                        + "];");
        String execution = statement.returnsRows()
                ? "\"loop count\" := 0; FOR \"loop row\" IN %s LOOP \"loop count\" := \"loop count\" + 1; END LOOP;"
                : "%s; GET DIAGNOSTICS \"loop count\" = ROW_COUNT;";
        return "WHEN '%d' THEN DECLARE %s BEGIN %s \"loop at\" := \"loop at\" + %d; END;\n"
                .formatted(statement.position(), declarations, execution.formatted(text), types.size() + 1);
    }

    private static String variable(int parameter) {
        return " \"loop parameter " + parameter + "\" ";
    }

    /** Runs the executions, and checks the number of rows of each. */
    void run(List<Execution> executions) throws SQLException {
        int done = 0;
        while (done < executions.size()) {
            for (int affected : send(executions.subList(done, Math.min(executions.size(), done + MOST_EXECUTIONS)))) {
                executions.get(done++).statement().checkRows(affected);
            }
        }
    }

    /** Runs at least the first execution, and returns the number of rows of each that has run. */
    private Integer[] send(List<Execution> executions) throws SQLException {
        StringBuilder input = new StringBuilder("{");
        for (int i = 0; i < executions.size() && input.length() < MOST_CHARACTERS; i++) {
            input.append(executions.get(i).statement().position()).append(',');
            for (String argument : executions.get(i).arguments()) {
                ValueEncoder.element(argument, input);
                input.append(',');
            }
        }
        try (PreparedStatement message = connection.prepareStatement(sql)) {
            message.setFetchSize(ConnectionFactory.ALL_ROWS);
            message.setString(1, input.append("end}").toString());
            message.execute();
            message.getMoreResults();
            message.getMoreResults();
            try (ResultSet counts = message.getResultSet()) {
                counts.next();
                return (Integer[]) counts.getArray(1).getArray();
            }
        }
    }
}
