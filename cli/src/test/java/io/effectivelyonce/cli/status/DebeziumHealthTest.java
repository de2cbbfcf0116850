package io.effectivelyonce.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.WorkerConfig;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DebeziumHealthTest {
    /** Debezium 3.8 fails with this text on MySQL 8.4 after {@code PURGE BINARY LOGS}. */
    private static final String TRACE = "io.debezium.DebeziumException: The connector is trying to read change stream"
            + " starting at BinlogOffsetContext{}, but this is no longer available on the server.";

    @Test
    void advisesSnapshotAfterPurgedBinaryLog() throws SQLException {
        Map<String, String> config = Map.of(
                "name", "source",
                "connector.class", "io.debezium.connector.mysql.MySqlConnector",
                "database.hostname", "shop.invalid",
                "database.user", "connect");
        JsonNode status = new ObjectMapper().valueToTree(Map.of("tasks", List.of(Map.of("trace", TRACE))));
        Connector connector = new Connector(config, Optional.of(status));
        WorkerConfig worker = new WorkerConfig(Optional.empty(), Map.of(), List.of());

        Health health = DebeziumHealth.of(connector, worker, ConnectHealth.of(connector));

        assertThat(health.why()).contains("binary log");
        assertThat(health.fix()).contains("new snapshot", "#after-a-failover-of-the-source");
    }
}
