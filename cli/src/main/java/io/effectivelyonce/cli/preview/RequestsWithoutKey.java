package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.Settings;
import java.util.Map;

/** The upgrade step of an HTTP sink that has a delivery table but no idempotency key. */
final class RequestsWithoutKey {
    private static final String OPTION = "behavior.on.unknown";

    static final ChangedDefault CHANGE = new ChangedDefault(
            RequestsWithoutKey::lacksChoice,
            "an HTTP sink without an idempotency key requires " + OPTION + ". The value fail keeps the current"
                    + " behaviour, in which a single timeout or status 502 fails the task",
            connector -> Map.of(OPTION, "fail"));

    private RequestsWithoutKey() {}

    /** Only the sink knows what counts as a key, so its validation decides. */
    private static boolean lacksChoice(Settings connector) {
        ConnectorKind kind = connector.connector().kind();
        return kind == ConnectorKind.HTTP_SINK
                && kind.sink().orElseThrow().options().checkInWorker(connector.comparable()).problemsOf(OPTION).stream()
                        .anyMatch(problem -> problem.contains("is required"));
    }
}
