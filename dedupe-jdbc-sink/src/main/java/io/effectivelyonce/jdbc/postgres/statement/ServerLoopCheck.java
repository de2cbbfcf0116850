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
import java.util.Optional;
import java.util.Set;

/** Checks whether a loop on the server can run the events, or whether the sink has to send each event separately. */
public final class ServerLoopCheck {
    /** These functions describe the client's statement. In a loop on the server, they would return the same value for all events. */
    static final Set<String> OF_CLIENT_STATEMENT = Set.of("statement_timestamp", "current_query");

    /**
     * Finds user-defined code that calls one of those functions. The catalog doesn't show which code an event reaches, so all code of the
     * database is searched. Parsed expressions name a function by its OID.
     */
    private static final String USER_OF_CLIENT_STATEMENT = """
            SELECT pg_describe_object(class, id, 0) || ' uses ' || name
            FROM unnest(?::text[]) AS name, (
                SELECT tableoid, oid, CASE WHEN prosrc = '' THEN to_jsonb(p)::text ELSE concat(prosrc, proargdefaults) END
                    FROM pg_proc p WHERE oid >= 16384
                UNION ALL SELECT tableoid, oid, adbin::text FROM pg_attrdef
                UNION ALL SELECT tableoid, oid, conbin::text FROM pg_constraint WHERE oid >= 16384
                UNION ALL SELECT tableoid, oid, typdefaultbin::text FROM pg_type WHERE oid >= 16384
                UNION ALL SELECT tableoid, oid, concat(ev_qual, ev_action) FROM pg_rewrite WHERE oid >= 16384
                UNION ALL SELECT tableoid, oid, tgqual::text FROM pg_trigger
                UNION ALL SELECT tableoid, oid, concat(polqual, polwithcheck) FROM pg_policy) AS code (class, id, source)
            WHERE strpos(lower(source), name) > 0 OR strpos(source, concat(':funcid ', ('pg_catalog.' || name)::regproc::oid, ' ')) > 0
            ORDER BY class, id, name LIMIT 1""";

    private ServerLoopCheck() {}

    /** Refuses a loop if any code in the database could behave differently in a loop than in statements that a client sends. */
    static void refuseIfCodeCouldNotice(Connection connection) throws SQLException, NotCombinableException {
        Optional<String> use = Catalog.uncompiled(
                        connection,
                        USER_OF_CLIENT_STATEMENT,
                        row -> row.getString(1),
                        Catalog.array(connection, OF_CLIENT_STATEMENT))
                .stream()
                .findFirst();
        refuseIf(use.isPresent(), use.orElse(""));
    }

    /** Sends a trial DO block, and refuses the loop if the server refuses the block. It must be called outside of transactions. */
    static void refuseIfFails(Sql.Work block) throws SQLException, NotCombinableException {
        try {
            block.run();
        } catch (SQLException e) {
            refuseIf(
                    SqlStateClassifier.causeOf(DatabaseKind.POSTGRES, e).kind() != Kind.ENVIRONMENT,
                    SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "the DO block", e)
                            .getMessage());
            throw e;
        }
    }

    /**
     * Decides how events that may not share a transaction are committed: by a loop on the server if possible, and otherwise by the sink. It
     * must be called between transactions, and the caller rolls back afterwards.
     *
     * @param reason why the events may not share a transaction
     * @param storesOffsets whether there is an offsets table, whose write makes the events of a message durable
     */
    public static BatchRestriction separateCommits(Connection connection, String reason, boolean storesOffsets)
            throws SQLException {
        try {
            refuseIf(!storesOffsets, OffsetOptions.MODE + " is none");
            refuseIfCodeCouldNotice(connection);
            String begin = connection.getAutoCommit() ? "BEGIN; " : "";
            refuseIfFails(
                    () -> Sql.execute(connection, begin + "COMMIT; DO $$ BEGIN COMMIT AND CHAIN; END $$; SELECT 1"));
            return new BatchRestriction(Need.OWN_COMMIT, reason);
        } catch (NotCombinableException e) {
            return withoutLoop(reason, e.getMessage());
        }
    }

    static BatchRestriction withoutLoop(String reason, String obstacle) {
        return new BatchRestriction(
                Need.OWN_TRANSACTION, reason + ". A loop on the server would be faster, but " + obstacle);
    }
}
