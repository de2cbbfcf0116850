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

/** Finds out whether events that may not share a transaction can be committed by a loop on the server. */
public final class ServerLoopCheck {
    /** These functions describe the client's statement, which is the whole loop. */
    static final Set<String> OF_CLIENT_STATEMENT = Set.of("statement_timestamp", "current_query");

    /** Nothing tells which of the user's code an event reaches, so all of it counts. Parsed expressions name a function by its OID. */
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

    /** Refuses a loop if any code of the database could tell it from a client's own statements. */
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

    /** Sends a block, and refuses the loop if the server refuses that. Must be called outside of transactions. */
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
     * How events are committed that may not share a transaction. Must be called between transactions; the caller rolls back.
     *
     * @param reason why they may not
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
