package io.effectivelyonce.jdbc.integration.performance;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * PostgreSQL compiles a query whose plan looks expensive, which can take seconds. The build of conda-forge has no
 * compiler, so these tests look at the settings and the costs, and not at the time.
 */
class JitCompilationIT {
    /** Matches if the plan's first cost has reached 100,000, which is the default of {@code jit_above_cost}. */
    private static final Pattern EXPENSIVE = Pattern.compile("(?s)^(?>.*?\\(cost=\\d+\\.\\d+\\.\\.)\\d{6}");

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension("CREATE TABLE orders (id int PRIMARY KEY)");

    /**
     * The driver prepares a statement on the server at its fifth use. If a parameter has no type, it then sends the
     * parts of the message separately.
     */
    @Test
    void keepsJitOffForRepeatedQuery() throws SQLException {
        try (Connection connection = postgres.connection()) {
            for (int use = 0; use < 8; use++) {
                assertThat(Catalog.uncompiled(
                                connection,
                                "SELECT coalesce(?, current_setting('jit'))",
                                row -> row.getString(1),
                                (Object) null))
                        .containsExactly("off");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void compilesNoQuery(boolean tableMode) throws IOException {
        postgres.run(JdbcSinkProperties.triggerOn("orders"));
        Stream.of(
                        "session_preload_libraries = auto_explain",
                        "auto_explain.log_min_duration = 0",
                        "auto_explain.log_settings = on")
                .forEach(setting -> postgres.run("ALTER DATABASE " + postgres.name() + " SET " + setting));
        JdbcSinkProperties sink = tableMode
                ? JdbcSinkProperties.rows(postgres).set("insert.mode", "insert")
                : JdbcSinkProperties.oneStatement(postgres)
                        .set("statements.one.sql", "INSERT INTO orders VALUES (:id)");

        try (SinkTaskHarness task = sink.start()) {
            task.write(SinkRecords.event(0, SinkRecords.id(0), "Placed", Map.of("id", 1)));
        }

        assertThat(List.of(Files.readString(postgres.server().log()).split("Query Text:", -1)))
                .anyMatch(plan -> plan.contains("pg_attribute"))
                .filteredOn(EXPENSIVE.asPredicate())
                .allMatch(plan -> plan.contains("jit = 'off'"));
    }
}
