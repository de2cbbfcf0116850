package io.effectivelyonce.cli.preview;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.connect.WorkerConfig;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangedDefaultTest {
    private final Map<String, String> webhook = new HashMap<>(Map.of(
            "connector.class",
            "io.effectivelyonce.http.IdempotentHttpSinkConnector",
            "webhook.secrets",
            "whsec_" + "A".repeat(32)));

    @Test
    void offersWayOutForReceiverThatForgetsIds() {
        assertThat(changesWithLines()).singleElement().satisfies(change -> {
            assertThat(change.add()).containsOnlyKeys("key.window.ms");
            assertThat(change.description()).contains("otherwise set behavior.on.unknown");
        });

        webhook.put("behavior.on.unknown", "fail");
        assertThat(changesWithLines()).isEmpty();
    }

    private List<ChangedDefault> changesWithLines() {
        WorkerConfig unknown = new WorkerConfig(Optional.empty(), Map.of(), List.of());
        return ChangedDefault.concerning(new Settings(new Connector(webhook, Optional.empty()), unknown)).stream()
                .filter(change -> !change.add().isEmpty())
                .toList();
    }
}
