package io.effectivelyonce.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.connect.Connector;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowedTableTest {
    @ParameterizedTest
    @CsvSource({
        "'', '', take a new snapshot",
        "INITIAL, '', take a new snapshot",
        "custom, resume_at_slot, take a new snapshot",
        "custom, other, take an incremental snapshot",
        "no_data, resume_at_slot, take an incremental snapshot"
    })
    void advisesSnapshotThatModeTakes(String mode, String customName, String advice) {
        Connector debezium = new Connector(
                Map.of("name", "source", "snapshot.mode", mode, "snapshot.mode.custom.name", customName),
                Optional.empty());
        FollowedTable table = new FollowedTable(null, "orders", "orders", debezium, null, null);

        assertThat(table.snapshotAdvice()).contains(advice, FollowedTable.REPAIR_PAGE);
    }
}
