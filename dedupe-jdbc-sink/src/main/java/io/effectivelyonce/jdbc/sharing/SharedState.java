package io.effectivelyonce.jdbc.sharing;

import io.effectivelyonce.database.IdentifierSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Something by which events would notice that they are written together.
 *
 * @param reason says what and where, as a clause
 */
public record SharedState(Need need, String reason) {

    /** What the events need for the result that they have one by one. Each includes those after it. */
    public enum Need {
        /** A transaction that the sink begins and commits, and whose flush it waits for. */
        OWN_TRANSACTION,
        /** A transaction that a loop on the server commits. The sink waits for one flush for many events. */
        OWN_COMMIT,
        /** No statement has the rows of several executions. */
        OWN_STATEMENTS,
        /** Each execution follows the one that it follows in its event, and finds the session as that left it. */
        EVENT_ORDER
    }

    /** What lasts until the end of a transaction of PostgreSQL, or takes effect then. */
    private static final List<String> OF_TRANSACTION = List.of(
            "set_config (",
            "set local",
            "set constraints",
            "on commit",
            "pg_notify (",
            "notify",
            "txid_current (",
            "txid_current_if_assigned (",
            "pg_current_xact_id (",
            "pg_current_xact_id_if_assigned (",
            "txid_current_snapshot (",
            "pg_current_snapshot (",
            "pg_xact_commit_timestamp (",
            "xmin",
            "cmin",
            "cmax",
            "pg_advisory_xact_lock (",
            "pg_advisory_xact_lock_shared (",
            "pg_try_advisory_xact_lock (",
            "pg_try_advisory_xact_lock_shared (",
            "pg_stat_xact_user_tables",
            "pg_stat_xact_all_tables",
            "pg_stat_xact_user_functions",
            // another session sees only what is committed, and keeps its writes if the batch is repeated
            "dblink (",
            "dblink_exec (");

    /** The same for MySQL, whose full-text search finds only committed rows. */
    private static final List<String> OF_MYSQL_TRANSACTION =
            List.of("against (", "innodb_trx", "events_transactions_current");

    /** What one statement leaves in the session for a later one. */
    private static final List<String> OF_SESSION = List.of(
            "create temp",
            "create temporary",
            "pg_temp",
            "pg_advisory_lock (",
            "pg_try_advisory_lock (",
            "get_lock (",
            "setseed (",
            "set session",
            "set @@",
            "begin set",
            "; set");

    /** Results of the previous statement. A function that has run one of its own reads its own result. */
    private static final List<String> OF_PREVIOUS_STATEMENT = List.of(
            "currval (",
            "lastval (",
            "last_insert_id (",
            "previous value for",
            "@@ identity",
            "@@ last_insert_id",
            "row_count (",
            "found_rows (");

    /** All that the SQL shows. */
    public static List<SharedState> in(Reach reach) {
        boolean postgres = reach.syntax() == IdentifierSyntax.POSTGRES;
        List<SharedState> found = new ArrayList<>(reach.found());
        for (SqlText text : reach.texts()) {
            (postgres ? ofTransaction(text) : OF_MYSQL_TRANSACTION.stream().filter(text::has))
                    .forEach(phrase -> found.add(uses(Need.OWN_TRANSACTION, text, phrase)));
            ofSession(text, postgres).forEach(phrase -> found.add(uses(Need.EVENT_ORDER, text, phrase)));
        }
        // MySQL reads the clock for each statement
        SharedTime.compared(reach)
                .ifPresent(reason -> found.add(
                        postgres
                                ? new SharedState(
                                        Need.OWN_TRANSACTION,
                                        reason + " (with clock_timestamp() it wouldn't need that)")
                                : new SharedState(Need.OWN_STATEMENTS, reason)));
        return found;
    }

    private static Stream<String> ofTransaction(SqlText text) {
        boolean leavesCursor = text.has("cursor") && text.has("open") && !text.has("close");
        return Stream.concat(
                OF_TRANSACTION.stream().filter(phrase -> occurs(text, phrase)),
                leavesCursor ? Stream.of("a cursor that stays open") : Stream.empty());
    }

    /** NOTIFY is also a name for columns; as a command it begins with the channel. */
    private static boolean occurs(SqlText text, String phrase) {
        if (!phrase.equals("notify")) {
            return text.has(phrase);
        }
        return IntStream.range(0, text.words().size())
                .anyMatch(i -> text.word(i).equals(phrase)
                        && text.word(i - 1).matches(";?|begin|then|else|loop|execute|do|also|instead")
                        && text.word(i + 1).matches("[\\w%|]+"));
    }

    private static Stream<String> ofSession(SqlText text, boolean postgres) {
        Stream<String> results = OF_PREVIOUS_STATEMENT.stream()
                .filter(text::has)
                .filter(phrase -> text.kind() == SqlText.Kind.STATEMENT
                        || text.words().subList(0, text.find(phrase)).stream()
                                .noneMatch(word -> word.matches("insert|nextval")));
        // on MySQL, SET also assigns a routine's own variables
        Stream<String> left =
                OF_SESSION.stream().filter(phrase -> text.has(phrase) && (postgres || !phrase.endsWith("set")));
        return Stream.of(
                        results,
                        left,
                        !postgres && setsVariable(text) ? Stream.of("a user variable") : Stream.<String>empty())
                .flatMap(phrases -> phrases);
    }

    /** Whether the text asks for the number of rows of the previous statement. After a write of its own, a routine reads that one's. */
    public static boolean readsCount(SqlText text) {
        return Stream.of("row_count (", "found_rows (")
                .filter(text::has)
                .anyMatch(phrase -> text.kind() == SqlText.Kind.STATEMENT
                        || text.words().subList(0, text.find(phrase)).stream()
                                .dropWhile(word -> !word.matches("insert|replace|update|delete"))
                                .noneMatch(";"::equals));
    }

    /** One that is passed to a procedure may be set by it. */
    private static boolean setsVariable(SqlText text) {
        return IntStream.range(0, text.words().size())
                .anyMatch(i -> text.word(i).equals("@")
                        && (text.word(i - 1).matches("set|into")
                                || text.word(i + 2).equals(":=")
                                || text.has("call")
                                || (text.word(i - 1).equals(",")
                                        && text.word(i + 2).equals("="))));
    }

    private static SharedState uses(Need need, SqlText text, String phrase) {
        String name = phrase.replace(" (", "()").replace("@@ ", "@@").replaceFirst("^(begin|;) ", "");
        String why = phrase.contains("notify")
                ? ", and a transaction sends equal notifications only once (if they only wake a listener, that does no harm)"
                : "";
        return new SharedState(need, text.place() + " uses " + name + why);
    }

    public boolean needsOwnTransaction() {
        return need == Need.OWN_TRANSACTION;
    }

    /** Whether the events can still be in one transaction. */
    public boolean sharesTransaction() {
        return need != Need.OWN_TRANSACTION && need != Need.OWN_COMMIT;
    }

    /** What the sink does about it and why, as a sentence. */
    @Override
    public String toString() {
        return switch (need) {
            case OWN_TRANSACTION -> "Each event gets a transaction of its own, which is slow, because " + reason + ".";
            case OWN_COMMIT ->
                "Each event commits separately in a loop on the server, with one flush for many events, because "
                        + reason + ".";
            case OWN_STATEMENTS, EVENT_ORDER ->
                "Events share a transaction, and executions run singly in the order of events, whatever batch.order says, because "
                        + reason + ".";
        };
    }
}
