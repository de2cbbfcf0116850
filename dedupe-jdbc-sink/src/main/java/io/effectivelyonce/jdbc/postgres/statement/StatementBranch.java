package io.effectivelyonce.jdbc.postgres.statement;

import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.config.StatementConfig.ExpectedRows;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.postgres.encoding.ValueEncoder;
import io.effectivelyonce.sql.Token;
import java.util.Collections;
import java.util.List;

/**
 * Turns a statement into a branch of a DO block, which is a {@link StatementBlock} or the commit loop. The DO block
 * reads a text array, which contains for each execution the label of its branch and then its arguments. So values are
 * bound, and never become a part of the SQL. A branch for the label 0 and a statement with one parameter looks like
 * this:
 *
 * <pre>{@code
 * WHEN '0' THEN DECLARE "loop parameter 0" "int8" := "loop input"["loop at" + 1];
 * BEGIN DELETE FROM t WHERE id = "loop parameter 0"; "loop at" := "loop at" + 2; END;
 * }</pre>
 */
public final class StatementBranch {
    /**
     * Declares the variables that the branches use, at the beginning of a DO block. A block has no parameters, so it
     * reads its input from a setting.
     */
    public static final String DECLARATIONS = """
            #variable_conflict use_column
            DECLARE
                "loop input" text[] := current_setting('effectively_once.loop');
                "loop at" int := 1;
                "loop end" timestamptz := clock_timestamp() + interval '0.1 s';
                "loop row" record;
                "loop count" int;
            """;

    /** Once the DO block's input has this many characters, further executions go into the next message. */
    public static final int MAX_CHARACTERS = 1_000_000;

    /** The PL/pgSQL command that runs the statement, without a semicolon. */
    private final String command;

    private final boolean returnsRows;

    /** The SQL name of the type of each parameter. */
    private final List<String> types;

    private final ExpectedRows rows;

    /** Holds one execution of a statement, with the text of each argument. */
    public record Execution(StatementBranch statement, List<String> arguments) {
        /** Appends the label and the arguments to the DO block's input, with a comma after each element. */
        public void appendTo(StringBuilder input, int label) {
            input.append(label).append(',');
            for (String argument : arguments) {
                ValueEncoder.element(argument, input);
                input.append(',');
            }
        }
    }

    private StatementBranch(String command, boolean returnsRows, List<String> types, ExpectedRows rows) {
        this.command = command;
        this.returnsRows = returnsRows;
        this.types = types;
        this.rows = rows;
    }

    /**
     * Creates a statement that the sink has written, and not the user. It returns no rows. Its parameters are all
     * texts, and its SQL names them with {@link #variable}.
     */
    public static StatementBranch internal(String command, int parameters, ExpectedRows rows) {
        return new StatementBranch(command, false, Collections.nCopies(parameters, "text"), rows);
    }

    /** @param types the types of the parameters as the driver names them */
    static StatementBranch of(StatementConfig statement, List<String> types, boolean returnsRows) {
        // A procedure that is called through EXECUTE can't commit, just as in an ordinary transaction. Otherwise it
        // could commit half of an event. EXECUTE also parses its statement each time, so that 'now' doesn't stay the
        // time of the first event.
        boolean dynamic = statement.sql().verb().equals("CALL")
                || statement.sql().expression().hasRelativeTime();
        StringBuilder text = new StringBuilder();
        for (Token token : statement.sql().tokens()) {
            text.append(token.gap());
            if (token.isParameter()) {
                text.append(dynamic ? " $" + (token.parameter() + 1) + " " : variable(token.parameter()));
            } else {
                text.append(token.source());
            }
        }
        String command = dynamic
                ? "EXECUTE " + quoted(text.toString()) + (types.isEmpty() ? "" : " USING ")
                        + SqlFragments.listed(types.size(), StatementBranch::variable)
                : text.toString();
        return new StatementBranch(
                command, returnsRows, types.stream().map(PostgresType::quoted).toList(), statement.rows());
    }

    public static String variable(int parameter) {
        return " \"loop parameter " + parameter + "\" ";
    }

    /** Returns the text as a dollar-quoted SQL constant. */
    public static String quoted(String text) {
        String quote = "$loop$";
        for (int i = 0; (text + "$").contains(quote); i++) {
            quote = "$loop" + i + "$";
        }
        return quote + text + quote;
    }

    public Execution with(List<String> arguments) {
        return new Execution(this, arguments);
    }

    /** Returns a branch that stores the number of affected rows in the variable {@code "loop count"}. */
    String counting(int label) {
        return branch(label, counted());
    }

    /**
     * Returns a branch that exits the commit loop, whose label is {@code "loop events"}, if the number of affected rows
     * is not the expected one.
     */
    public String checking(int label) {
        String exit = " EXIT \"loop events\" WHEN \"loop count\" ";
        return branch(
                label,
                switch (rows) {
                    case ANY -> returnsRows ? counted() : command + ";";
                    case ONE -> counted() + exit + "<> 1;";
                    case AT_LEAST_ONE -> counted() + exit + "< 1;";
                });
    }

    private String counted() {
        return returnsRows
                ? "\"loop count\" := 0; FOR \"loop row\" IN " + command
                        + " LOOP \"loop count\" := \"loop count\" + 1; END LOOP;"
                : command + "; GET DIAGNOSTICS \"loop count\" = ROW_COUNT;";
    }

    /**
     * Returns a branch that assigns the arguments to typed variables. They are not cast, because a cast would truncate
     * a string that is too long for a domain.
     */
    private String branch(int label, String body) {
        String declarations = SqlFragments.joined(
                types.size(),
                "",
                i -> variable(i) + types.get(i) + " := \"loop input\"[\"loop at\" + " + (i + 1) + "];");
        return "WHEN '%s' THEN DECLARE %s BEGIN %s \"loop at\" := \"loop at\" + %s; END;\n"
                .formatted(label, declarations, body, types.size() + 1);
    }
}
