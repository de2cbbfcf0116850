package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.mysql.value.MySqlValues;
import io.effectivelyonce.jdbc.mysql.value.PacketLimit;
import io.effectivelyonce.jdbc.mysql.value.ServerWarnings;
import io.effectivelyonce.jdbc.statement.AffectedRows;
import io.effectivelyonce.mysql.MySqlSessions;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Sends many statements in one round trip. The server runs them in order and stops at the first error, so nothing runs
 * after a deadlock has rolled back the claims. The server keeps only the last statement's warnings, so SHOW WARNINGS
 * follows each statement for which an invalid value might be only a warning.
 */
final class MultiStatementSender {

    /**
     * This many bytes are reserved for the separator, the time limit and the SHOW WARNINGS that are added to each
     * statement.
     */
    private static final int OVERHEAD = 80;

    /**
     * More statements in one round trip would save no time, and MySQL applies one time limit to all of them together.
     */
    static final int MAX_STATEMENTS = 1_000;

    private final Connection connection;
    private final PacketLimit packets;
    private final CancellableStatements running;
    private final boolean mariaDb;

    /** The codes of the warnings that have been classified as harmless, so that they aren't classified again. */
    private final Set<Integer> harmlessWarnings = new HashSet<>();

    MultiStatementSender(Connection connection, PacketLimit packets, CancellableStatements running)
            throws SQLException {
        this.connection = connection;
        this.packets = packets;
        this.running = running;
        this.mariaDb = MySqlSessions.isMariaDb(connection);
    }

    /** Sends each statement in a separate round trip, so that an error identifies the statement that failed. */
    void sendEach(List<BoundStatement> bound) throws DatabaseException {
        for (BoundStatement each : bound) {
            packets.check(size(each));
            try {
                each.rowCountCheck().accept(running.execute(connection, each.sql()));
            } catch (SQLException e) {
                throw SqlStateClassifier.ofStatement(
                        DatabaseKind.MYSQL, each.statement().nameFor(e), e);
            }
        }
    }

    /**
     * Sends the statements in as few round trips as their size allows. A round trip also ends before a statement that
     * may read the previous one's count.
     */
    void sendTogether(List<BoundStatement> bound) throws DatabaseException {
        int first = 0;
        for (int next = 1; next <= bound.size(); next++) {
            if (next == bound.size() || nextMayReadRowCount(bound.get(next - 1), bound.get(next))) {
                for (List<BoundStatement> fitting :
                        packets.split(bound.subList(first, next), MAX_STATEMENTS, MultiStatementSender::size)) {
                    send(fitting);
                }
                first = next;
            }
        }
    }

    private static long size(BoundStatement each) {
        return OVERHEAD + MySqlValues.sqlSize(each.sql());
    }

    /**
     * Returns whether the next statement of an event may call ROW_COUNT(), whose value a SHOW WARNINGS between the two
     * would overwrite.
     */
    private boolean nextMayReadRowCount(BoundStatement one, BoundStatement next) {
        return needsShowWarnings(one)
                && next.statement().mayReadCount()
                && next.statement().position() > one.statement().position();
    }

    private boolean needsShowWarnings(BoundStatement each) {
        return !each.statement().isStrict(mariaDb);
    }

    private void send(List<BoundStatement> bound) throws DatabaseException {
        if (bound.size() == 1) {
            sendEach(bound);
            return;
        }
        try {
            running.run(connection, text(bound), (message, text) -> execute(message, text, bound));
        } catch (SQLException e) {
            MySqlStatement first = bound.get(0).statement();
            boolean same = bound.stream().allMatch(each -> each.statement() == first);
            throw SqlStateClassifier.ofStatement(
                    DatabaseKind.MYSQL, same ? first.toString() : "one of the statements", e);
        }
    }

    private String text(List<BoundStatement> bound) throws SQLException {
        // MariaDB's driver applies its time limit only to the first statement, so each further statement sets it again.
        String limit = mariaDb
                ? "SET STATEMENT max_statement_time=" + CancellableStatements.seconds(connection) + " FOR "
                : "";
        StringJoiner text = new StringJoiner(";" + limit);
        for (int i = 0; i < bound.size(); i++) {
            text.add(bound.get(i).sql() + (isFollowedByWarnings(bound, i) ? ";SHOW WARNINGS" : ""));
        }
        return text.toString();
    }

    /** The last statement needs no SHOW WARNINGS, because the driver fetches its warnings. */
    private boolean isFollowedByWarnings(List<BoundStatement> bound, int index) {
        return index < bound.size() - 1 && needsShowWarnings(bound.get(index));
    }

    /** Sends the text, and checks the result and the warnings of each statement. The returned count isn't used. */
    private int execute(Statement message, String text, List<BoundStatement> bound) throws SQLException {
        boolean isResultSet = message.execute(text);
        for (int i = 0; i < bound.size(); i++) {
            int affected = AffectedRows.of(message, isResultSet);
            // The result sets of a procedure are skipped up to the update count that ends them.
            while (isResultSet && bound.get(i).statement().isCall()) {
                isResultSet = message.getMoreResults();
            }
            if (isFollowedByWarnings(bound, i)) {
                message.getMoreResults();
                checkWarnings(message);
            } else if (i == bound.size() - 1) {
                ServerWarnings.throwMisread(message);
            }
            bound.get(i).rowCountCheck().accept(affected);
            isResultSet = message.getMoreResults();
        }
        return bound.size();
    }

    private void checkWarnings(Statement message) throws SQLException {
        try (ResultSet warnings = message.getResultSet()) {
            while (warnings.next()) {
                int code = warnings.getInt("Code");
                if (!harmlessWarnings.contains(code)) {
                    SQLWarning warning = new SQLWarning(warnings.getString("Message"), null, code);
                    if (SqlStateClassifier.causeOf(DatabaseKind.MYSQL, warning) == FailureCause.MISREAD_VALUE) {
                        throw warning;
                    }
                    harmlessWarnings.add(code);
                }
            }
        }
    }
}
