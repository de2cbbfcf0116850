package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.jdbc.sql.NotCombinableException.refuseIf;

import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.config.OffsetOptions;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sharing.BatchRestriction.Need;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether a DO block can run the events, or whether the sink has to send each event separately.
 *
 * <p>A {@link StatementBlock} and the commit loop are both DO blocks, which save a round trip for each event. To
 * <i>reject</i> one is to throw a {@link NotCombinableException} with the reason.
 *
 * <p>A DO block is one statement of the client, so a function that reads the client's statement, such as
 * {@code statement_timestamp()}, returns the same value for all events in it. The queries call such a function a
 * <i>reader</i>. Objects with an OID below 16384 are built in. {@code Catalog.uncompiled} runs a query without the
 * server's JIT compiler, and has nothing to do with the column {@code compiled}.
 */
public final class DoBlockCheck {
    /**
     * This condition is true if a piece of code may call a reader. The query around it must provide five columns:
     *
     * <ul>
     *   <li>{@code reader} and {@code name}: the reader's OID and name
     *   <li>{@code tree}: the code's parsed expressions as text, in which the OID is searched
     *   <li>{@code source}: the code's source in lower case, in which the name is searched as a word
     *   <li>{@code compiled}: whether the source is only the name of a symbol, so that any part of it counts
     * </ul>
     *
     * <p>The CASE splits the source into words only if it contains the name at all. Otherwise its result is null, which
     * counts as false. A name with other characters than those of a word counts wherever it appears.
     */
    private static final String CALLS_READER = """
            (strpos(tree, concat(':funcid ', reader, ' ')) > 0 OR CASE WHEN strpos(source, lower(name)) > 0
                THEN compiled OR name ~ '[^[:alnum:]_]' OR lower(name) = ANY (regexp_split_to_array(source, '[^[:alnum:]_]+')) END)""";

    /**
     * This WITH clause provides all {@code functions} that aren't built in, and the {@code readers}. These are two
     * built-in functions, and the functions of extensions that call a reader.
     *
     * <p>A function with a body in standard SQL has an empty {@code prosrc}, and its parsed body in {@code prosqlbody}.
     * {@code to_jsonb(p)} includes that column without naming it, because servers before PostgreSQL 14 lack it. For
     * other functions the CASE is null, which {@code concat} ignores.
     */
    private static final String READERS = """
            WITH RECURSIVE functions AS MATERIALIZED (
                SELECT tableoid AS class, oid AS id, proname, lower(prosrc) AS source, probin IS NOT NULL AS compiled,
                    concat(proargdefaults, CASE WHEN prosrc = '' THEN to_jsonb(p) END) AS tree,
                    oid IN (SELECT objid FROM pg_depend WHERE classid = 'pg_proc'::regclass AND deptype = 'e') AS of_extension
                FROM pg_proc p WHERE oid >= 16384),
            readers (reader, name) AS (
                SELECT oid, proname FROM pg_proc WHERE proname IN ('statement_timestamp', 'current_query') AND oid < 16384
                UNION SELECT id, proname FROM readers, functions WHERE of_extension AND %s)
            """.formatted(CALLS_READER);

    /**
     * Selects a description of the first other code that uses a reader. The catalog doesn't show which code an event
     * reaches, so all code of the database is searched. Triggers, operators and casts appear as dependents of their
     * functions. From the inside out, the subqueries are:
     *
     * <ul>
     *   <li>{@code parsed}: the {@code class}, {@code id} and {@code tree} of defaults, constraints, domains' defaults,
     *       rules and views, triggers' conditions, and policies
     *   <li>{@code code}: the functions, and those objects with an empty {@code source} and a false {@code compiled}
     *   <li>{@code uses}: the code that may call a reader, and the objects that depend on an extension's reader
     * </ul>
     *
     * <p>The last condition leaves out the readers themselves.
     */
    private static final String USER_OF_READER = READERS + """
            SELECT pg_describe_object(class, id, 0) || ' uses ' || name FROM (
                SELECT class, id, name FROM readers, (
                    SELECT class, id, tree, source, compiled FROM functions
                    UNION ALL SELECT *, '', false FROM (
                        SELECT tableoid, oid, adbin::text FROM pg_attrdef
                        UNION ALL SELECT tableoid, oid, conbin::text FROM pg_constraint WHERE oid >= 16384
                        UNION ALL SELECT tableoid, oid, typdefaultbin::text FROM pg_type WHERE oid >= 16384
                        UNION ALL SELECT tableoid, oid, concat(ev_qual, ev_action) FROM pg_rewrite WHERE oid >= 16384
                        UNION ALL SELECT tableoid, oid, tgqual::text FROM pg_trigger
                        UNION ALL SELECT tableoid, oid, concat(polqual, polwithcheck) FROM pg_policy) AS parsed) AS code
                WHERE %s
                UNION ALL SELECT classid, objid, name
                FROM readers JOIN pg_depend ON refclassid = 'pg_proc'::regclass AND refobjid = reader AND reader >= 16384) AS uses
            WHERE NOT (class = 'pg_proc'::regclass AND id IN (SELECT reader FROM readers))
            ORDER BY class, id, name LIMIT 1""".formatted(CALLS_READER);

    /**
     * These statements, which are sent together, fail unless the server, the role and the driver's settings allow a
     * block that commits.
     */
    public static final String TRIAL_COMMIT = "COMMIT; DO $$ BEGIN COMMIT AND CHAIN; END $$; SELECT 1";

    private DoBlockCheck() {}

    /** Returns the names of the server's and the extensions' functions that read the client's statement. */
    static List<String> readersOfClientStatement(Connection connection) throws SQLException {
        return Catalog.uncompiled(connection, READERS + "SELECT name FROM readers", row -> row.getString(1));
    }

    /**
     * Rejects DO blocks if any code in the database could behave differently in one than in statements that a client
     * sends.
     */
    static void refuseIfCodeCouldNotice(Connection connection) throws SQLException, NotCombinableException {
        Optional<String> use = Catalog.uncompiled(connection, USER_OF_READER, row -> row.getString(1)).stream()
                .findFirst();
        refuseIf(use.isPresent(), use.orElse(""));
    }

    /**
     * Sends a trial DO block, and rejects the loop if the server rejects the block. It must be called outside of
     * transactions.
     *
     * @throws SQLException if the failure says nothing about the block, as when the connection is lost
     */
    static void refuseIfFails(Sql.Work block) throws SQLException, NotCombinableException {
        try {
            block.run();
        } catch (SQLException e) {
            boolean isCausedByBlock =
                    SqlStateClassifier.causeOf(DatabaseKind.POSTGRES, e).kind() != Kind.ENVIRONMENT;
            refuseIf(
                    isCausedByBlock,
                    SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "the DO block", e)
                            .getMessage());
            throw e;
        }
    }

    /**
     * Decides how events that may not share a transaction are committed: by the commit loop if possible, and otherwise
     * by the sink. It must be called between transactions, and the caller rolls back afterwards.
     *
     * @param separateCommit the restriction that lets the loop commit each event, with the reason why events can't
     *     share a transaction
     * @param storesOffsets whether there is an offsets table, whose write makes the events of a loop durable
     * @param sql the text of the statements, or the name of the table in SQL
     * @return a restriction that uses the loop if that is possible, and otherwise the result of {@link #withoutLoop}
     */
    public static BatchRestriction separateCommits(
            Connection connection, BatchRestriction separateCommit, boolean storesOffsets, String sql)
            throws SQLException {
        try {
            refuseIf(!storesOffsets, OffsetOptions.MODE + " is none");
            refuseIfCodeCouldNotice(connection);
            String begin = connection.getAutoCommit() ? "BEGIN; " : "";
            refuseIfFails(() -> Sql.execute(connection, begin + TRIAL_COMMIT));
            return Notifications.senderReachedBy(connection, sql)
                    .map(sender -> new BatchRestriction(
                            Need.SEPARATE_FLUSH,
                            separateCommit.cause(),
                            sender + " may send a notification, and " + separateCommit.reason()))
                    .orElse(separateCommit);
        } catch (NotCombinableException e) {
            return withoutLoop(separateCommit, e.getMessage());
        }
    }

    /** Returns the restriction that makes the sink itself commit each event, with the reason why the loop can't. */
    static BatchRestriction withoutLoop(BatchRestriction separateCommit, String obstacle) {
        return new BatchRestriction(
                Need.SEPARATE_TRANSACTION,
                separateCommit.cause(),
                separateCommit.reason() + ". A loop on the server would be faster, but " + obstacle);
    }
}
