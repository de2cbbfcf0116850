package io.effectivelyonce.jdbc.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.DedupeJdbcSinkConnector;
import io.effectivelyonce.sink.testing.LogCapture;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the warnings about statements that need no database. */
class StatementWarningsTest {
    private static String logOf(String scheme, Map<String, String> options) {
        Map<String, String> config = new HashMap<>(options);
        config.put("name", "orders");
        config.put("connection.url", "jdbc:" + scheme + "://localhost/shop");
        config.put("connection.validate", "false");
        return LogCapture.during(() -> new DedupeJdbcSinkConnector().validate(config));
    }

    private static String logOfMySql(String sql) {
        return logOf("mysql", Map.of("statements", "one", "statements.one.sql", sql));
    }

    @Test
    void seesPlaceholderThatBeginsComment() {
        assertThat(logOfMySql("update t set note = #{note,jdbcType=VARCHAR},\n status = :status"))
                .contains("has #{note}", ":value.note");
        assertThat(logOfMySql("update t set note = :note, -- was #{note}\n status = :status"))
                .doesNotContain("#{note}");
    }

    @ParameterizedTest
    @CsvSource({
        "mysql, auto, row_count(), id, true",
        "mysql, auto, @total, id, true",
        "mysql, always, row_count(), id, false",
        "mysql, auto, row_count(), '', false",
        "mysql, auto, now(), id, false",
        "postgresql, never, lastval(), id, true",
        "postgresql, auto, lastval(), id, false"
    })
    void warnsOfSessionStateAfterSortedStatement(
            String scheme, String perEvent, String read, String orderBy, boolean warns) {
        String log = logOf(
                scheme,
                Map.of(
                        "transaction.per.event",
                        perEvent,
                        "statements",
                        "take,note",
                        "statements.take.sql",
                        "update stock set n = n - 1 where id = :id",
                        "statements.take.order.by",
                        orderBy.isEmpty() ? "" : "value." + orderBy,
                        "statements.note.sql",
                        "insert into notes values (" + read + ")"));
        assertThat(log.contains("remove statements.take.order.by")).as(log).isEqualTo(warns);
    }
}
