package io.effectivelyonce.http.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.http.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Writes results and claims in one transaction and one round trip, including the commit, because on a busy machine a round trip takes longer than
 * the work. It can be repeated if the connection was lost before the response: a claim recognises its own row by its id, and a result that was
 * already written stays unchanged.
 */
final class TableTransaction {
    /** Otherwise a crash of the server could lose a claim whose request was sent, and the request would be sent again without notice. */
    private static final String DURABLE = "SELECT set_config('synchronous_commit', 'on', true)"
            + " WHERE current_setting('synchronous_commit') = 'off'";

    private final ResultStatement results;
    private final ClaimStatement claims;
    private final String sql;

    /** @param lease how long no other task can claim a request */
    TableTransaction(DeliveryTableConfig config, Duration lease) {
        TableName table = TableName.parse(config.name());
        this.results = new ResultStatement(table, !config.responseFields().isEmpty());
        this.claims = new ClaimStatement(table, lease, config.resendsRejected());
        // the results first, because a claim may depend on one of them
        this.sql = String.join("; ", DURABLE, results.sql(), claims.sql(), "COMMIT");
    }

    /** Commits the work, and returns what calls its callbacks. */
    Runnable write(Connection connection, TableWork work, AgeCheck ages) throws SQLException {
        Map<String, ClaimAnswer.TooOld> tooOld = new HashMap<>();
        for (TableWork.Request request : work.requests()) {
            ages.check(request.claim())
                    .ifPresent(found -> tooOld.put(request.claim().eventId(), found));
        }
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setFetchSize(ConnectionFactory.ALL_ROWS);
            claims.bind(statement, results.bind(statement, work), work, tooOld);
            statement.execute();
            statement.getMoreResults();
            Set<String> settled = results.read(statement.getResultSet(), work);
            statement.getMoreResults();
            Map<String, ClaimAnswer> answers = claims.read(statement, work, tooOld);
            return () -> {
                work.results()
                        .forEach(each ->
                                each.then().accept(settled.contains(each.claim().eventId())));
                work.requests()
                        .forEach(each -> each.then()
                                .accept(answers.getOrDefault(each.claim().eventId(), new ClaimAnswer.Taken())));
            };
        }
    }
}
