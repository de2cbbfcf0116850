package io.effectivelyonce.jdbc.guarantees.crashes;

import io.effectivelyonce.localstack.proxy.CrashPointProxy;
import java.util.regex.Pattern;

/**
 * Leaves out the points at which a crash has the same result in the database as a crash before the sink's next request.
 * That later crash is the harder case, because the sink may have confirmed more records by then.
 */
final class DistinctCrashPoints implements CrashPointProxy.Selection {
    private static final Pattern CATALOG = Pattern.compile(
            "information_schema|SHOW CREATE|SELECT 0 /\\*M|pg_(class|attribute|constraint|index|trigger|proc|type)\\b");

    /** PostgreSQL's driver calls a prepared statement, which may be a COMMIT, only by a name such as S_1. */
    private static final Pattern WRITE =
            Pattern.compile("INSERT INTO|UPDATE \\S+ SET|DELETE FROM|COPY |DO \\$|COMMIT|S_\\d");

    /** A commit, or a loop that may commit. PostgreSQL names each command in its response. */
    private static final Pattern COMMIT = Pattern.compile("COMMIT\\b|DO( \\$|\0)");

    /** A query of the catalog changes nothing. */
    @Override
    public boolean beforeRequest(String request) {
        return !CATALOG.matcher(request).find() || WRITE.matcher(request).find();
    }

    /** A lost response matters if the server has committed something that the sink then doesn't know about. */
    @Override
    public boolean beforeResponse(String request, String response) {
        return COMMIT.matcher(request + response).find();
    }
}
