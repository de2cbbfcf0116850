package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs executions of any of the statements in their order, in a DO block within the current transaction. The server
 * then parses and plans each statement once for many executions, even behind a pooler. A DO block has no parameters or
 * results, so the arguments are bound to a setting of the transaction, and the block returns the numbers of affected
 * rows in the same setting.
 *
 * <p>The input is an array with the position of each execution's statement, followed by its arguments. For two
 * executions of the first statement, {@code DELETE FROM t WHERE id = :id}, it is <code>{0,"7",0,"8",end}</code>. The
 * last element matches no branch, and so ends the block. Its SQL is then, slightly shortened:
 *
 * <pre>{@code
 * DECLARE
 *     "loop input" text[] := current_setting('effectively_once.loop');
 *     "loop at" int := 1; "loop end" timestamptz := ...; "loop count" int; "loop counts" int[] := '{}';
 * BEGIN
 *     LOOP
 *         CASE "loop input"["loop at"]
 *         WHEN '0' THEN DECLARE "loop parameter 0" "int8" := "loop input"["loop at" + 1]; BEGIN
 *             DELETE FROM t WHERE id = "loop parameter 0";
 *             GET DIAGNOSTICS "loop count" = ROW_COUNT;
 *             "loop at" := "loop at" + 2;
 *         END;
 *         ELSE EXIT;
 *         END CASE;
 *         ...
 * }</pre>
 */
final class StatementBlock {
    /** Fewer executions than this don't make up for the time to compile the block. */
    static final int FEW = 50;

    /**
     * Limits the executions in one block, because each block plans its statements anew. A sequential scan that was
     * planned for a small table gets slow, as each update leaves a dead row in the table.
     */
    private static final int MAX_EXECUTIONS = 2_000;

    /**
     * The slot takes one branch for each statement. The block ends after a tenth of a second, because
     * {@code statement_timeout} is meant for one execution but applies to the whole block.
     */
    private static final String BLOCK = StatementBranch.DECLARATIONS + """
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

    private static final String IS_COMPOSITE_OR_PSEUDO_TYPE =
            "SELECT typcategory IN ('C', 'P') FROM pg_type WHERE oid = to_regtype(?)";

    private final Connection connection;
    private final String sql;

    /** Holds one execution of a statement, with the text of each argument. */
    record Execution(StatementExecutor statement, List<String> arguments) {}

    private StatementBlock(Connection connection, String block) {
        this.connection = connection;
        // IS NULL keeps the server from sending the whole input back.
        this.sql = "SELECT set_config('effectively_once.loop', ?, true) IS NULL; DO " + StatementBranch.quoted(block)
                + "; SELECT current_setting('effectively_once.loop')::int[]";
    }

    /**
     * Creates the block and tries it on the server. It must be called outside of transactions, because the server may
     * reject the block.
     */
    static StatementBlock of(CatalogCache catalog, List<StatementExecutor> statements)
            throws SQLException, NotCombinableException {
        Connection connection = catalog.connection();
        // These functions read the client's statement, and would see the block in its place.
        List<String> readers = DoBlockCheck.readersOfClientStatement(connection);
        StringBuilder cases = new StringBuilder();
        for (StatementExecutor statement : statements) {
            for (String type : new LinkedHashSet<>(statement.types())) {
                refuseIf(
                        catalog.isTrue(IS_COMPOSITE_OR_PSEUDO_TYPE, PostgresType.quoted(type)),
                        "a parameter has the type " + type);
            }
            refuseIf(statement.isCall() && statement.returnsRows(), statement + " calls a procedure that has results");
            for (String reader : readers) {
                refuseIf(statement.mentions(Set.of(reader)), statement + " uses " + reader);
            }
            cases.append(statement.branch().counting(statement.position()));
        }
        StatementBlock block = new StatementBlock(connection, BLOCK.formatted(cases));
        DoBlockCheck.refuseIfFails(() -> block.send(List.of()));
        return block;
    }

    /** Runs the executions, and checks the number of rows that each has affected. */
    void run(List<Execution> executions) throws SQLException {
        int done = 0;
        while (done < executions.size()) {
            for (int affected : send(executions.subList(done, Math.min(executions.size(), done + MAX_EXECUTIONS)))) {
                executions.get(done++).statement().checkRows(affected);
            }
        }
    }

    /**
     * Sends one block, which runs at least the first execution. Returns the number of affected rows for each execution
     * that has run.
     */
    private Integer[] send(List<Execution> executions) throws SQLException {
        StringBuilder input = new StringBuilder("{");
        for (int i = 0; i < executions.size() && input.length() < StatementBranch.MAX_CHARACTERS; i++) {
            StatementExecutor statement = executions.get(i).statement();
            statement.branch().with(executions.get(i).arguments()).appendTo(input, statement.position());
        }
        try (PreparedStatement message = connection.prepareStatement(sql)) {
            message.setFetchSize(ConnectionFactory.ALL_ROWS);
            message.setString(1, input.append("end}").toString());
            message.execute();
            // The results of set_config and of DO are skipped. The third result has the counts.
            message.getMoreResults();
            message.getMoreResults();
            try (ResultSet counts = message.getResultSet()) {
                counts.next();
                return (Integer[]) counts.getArray(1).getArray();
            }
        }
    }
}
