package io.effectivelyonce.jdbc.guarantees.statements;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.TableModePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The order in which a batch locks rows. Another session holds the second of three rows, which the first event changes.
 * Before the batch waits for that row, it must have locked the first row and not the third.
 */
public abstract class AbstractLockOrderIT extends TableModePart {
    protected AbstractLockOrderIT(ServerUnderTest server) {
        super(server);
    }

    /**
     * All keys arrive as text. The key's second column falls from row to row, and its name comes first in the alphabet.
     */
    @ParameterizedTest(name = "{0} by {1}")
    @CsvSource(delimiter = '|', textBlock = """
            sum      | int           | 9 10 100
            sum      | date          | 2025-09-30 2025-10-01 2026-01-01
            sum      | varchar(9)    | 10 100 9
            order.by | int           | -10 -9 -1
            upsert   | decimal(9, 2) | -2.5 9.75 10
            upsert   | varchar(9)    | 10 100 9
            version  | int           | -10 -9 -1
            delete   | bigint        | 9 10 100
            """)
    void locksRowsInKeyOrder(String work, String type, String keys) throws SQLException {
        JdbcSinkProperties sink = switch (work) {
            case "sum" -> sums();
            case "order.by" -> sums().set("statements.one.order.by", "value.id");
            case "version" -> guarded("hard").without("pk.fields");
            default -> upserts().without("pk.fields");
        };

        assertThat(freeRowsWhileWaiting(sink, type, keys, work.equals("delete")))
                .containsExactly("3");
    }

    @Test
    void prefersConfiguredOrder() throws SQLException {
        JdbcSinkProperties sink = sums().set("statements.one.order.by", "value.bin");

        assertThat(freeRowsWhileWaiting(sink, "int", "1 2 3", false)).containsExactly("1");
    }

    private JdbcSinkProperties sums() {
        return server.statement("UPDATE orders SET n = n + :n WHERE bin = :bin AND id = :id");
    }

    /** Returns the numbers of the rows that nobody has locked until the batch waits for the second row. */
    private List<String> freeRowsWhileWaiting(JdbcSinkProperties sink, String type, String keys, boolean deletes)
            throws SQLException {
        db.run("CREATE TABLE orders (id " + type + ", bin int, n int, version bigint, PRIMARY KEY (id, bin))");
        String[] ids = keys.split(" ", -1);
        List<SinkRecord> records = new ArrayList<>();
        for (int row : List.of(2, 3, 1)) {
            String id = ids[row - 1];
            db.run("INSERT INTO orders VALUES ('" + id + "', " + -row + ", 0, 0)");
            Map<String, Object> value = deletes ? null : Map.of("id", id, "bin", -row, "n", 1);
            records.add(SinkRecords.versionedRow(records.size(), 1, Map.of("id", id, "bin", -row), value));
        }
        try (SinkTaskHarness task = sink.start();
                Connection application = db.connection()) {
            application.setAutoCommit(false);
            Sql.run(application, "SELECT 1 FROM orders WHERE id = '" + ids[1] + "' AND bin = -2 FOR UPDATE");
            task.put(records);
            db.awaitBlockedBackend();
            // On PostgreSQL the batch may have given way by now, but its locks have left a trace in xmax.
            List<String> free =
                    db.rows("SELECT -bin FROM orders " + server.pick("WHERE xmax = '0'", "FOR UPDATE SKIP LOCKED"));
            application.commit();

            assertThat(task.awaitOutcomes().deadLetters()).isEmpty();
            assertThat(db.rows("SELECT n FROM orders")).isEqualTo(Collections.nCopies(deletes ? 0 : ids.length, "1"));
            return free;
        }
    }
}
