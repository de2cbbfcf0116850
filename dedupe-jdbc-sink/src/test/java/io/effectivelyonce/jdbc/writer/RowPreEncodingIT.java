package io.effectivelyonce.jdbc.writer;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.postgres.statement.PreparedStatements;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Encoding a row in advance doesn't change what is stored. */
class RowPreEncodingIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private JdbcSinkConfig config;

    @BeforeEach
    void createTable() {
        postgres.run("CREATE TABLE t (id int, amount bigint)");
        config = JdbcSinkConfig.of(JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", "INSERT INTO t (id, amount) VALUES (:id, :amount)")
                .config());
    }

    private List<StatementRun> runs(Object amount) {
        JdbcRecordConverter converter = new JdbcRecordConverter(config);
        return IntStream.range(0, 100)
                .mapToObj(i -> SinkRecords.event(i, SinkRecords.id(i), "Paid", Map.of("id", i, "amount", amount)))
                .map(record -> (RecordConverter.Converted<JdbcEvent>) converter.convert(record))
                .map(converted -> converted.event().runs().get(0))
                .toList();
    }

    @Test
    void theRowsThatWereEncodedInAdvanceAreTheOnesThatAreSent() throws SQLException, DatabaseException {
        try (Connection connection = postgres.connection()) {
            Statements statements = PreparedStatements.describe(connection, config);
            List<StatementRun> runs = runs(5);
            StatementRun other = runs(7).get(3);
            statements.preEncode(other);
            runs.get(3).preEncoded().set(other.preEncoded().get());

            statements.run(runs, BatchOrder.EVENT, false);
        }
        assertThat(postgres.rows("SELECT count(*), sum(amount) FROM t")).containsExactly("100 502");
    }

    @Test
    void aRowThatWasEncodedForAnOldTypeIsEncodedAgain() throws SQLException, DatabaseException {
        List<StatementRun> runs = runs(5);
        try (Connection before = postgres.connection()) {
            runs.forEach(PreparedStatements.describe(before, config)::preEncode);
        }
        assertThat(runs).allMatch(run -> run.preEncoded().get() != null);
        postgres.run("ALTER TABLE t ALTER amount TYPE double precision");

        try (Connection after = postgres.connection()) {
            PreparedStatements.describe(after, config).run(runs, BatchOrder.EVENT, false);
        }
        assertThat(postgres.rows("SELECT count(*), min(amount), max(amount) FROM t"))
                .containsExactly("100 5 5");
    }

    @Test
    void anInvalidValueIsLeftToTheWriter() throws SQLException, DatabaseException {
        try (Connection connection = postgres.connection()) {
            Statements statements = PreparedStatements.describe(connection, config);
            List<StatementRun> runs =
                    List.of(runs("no number").get(0), runs("\0").get(0));

            runs.forEach(statements::preEncode);

            assertThat(runs).allMatch(run -> run.preEncoded().get() == null);
        }
    }
}
