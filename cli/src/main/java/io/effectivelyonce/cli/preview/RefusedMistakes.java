package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.config.ValidationResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The upgrade checks for configurations that this version rejects, but that the previous release only warns about. */
final class RefusedMistakes {
    static final ChangedDefault PLACEHOLDERS = new ChangedDefault(
            connector -> isRefused(connector, Risk.LITERAL_PLACEHOLDERS.howToAccept()),
            "a placeholder of another tool, such as {value.id}, fails the task. Correcting a request can change its body"
                    + " under the same idempotency key, so an HTTP sink should accept the risk first. Correct any other"
                    + " sink now, or add literal-placeholders to accept.risks once all workers are upgraded",
            RefusedMistakes::acceptingPlaceholders);

    static final ChangedDefault REDRIVE = new ChangedDefault(
            connector -> isRefused(connector, "the transform sees the DLQ's name"),
            "a connector that redrives dead letters fails if it renames topics and its IDs contain the topic. Delete it,"
                    + " and use dead-letters redrive",
            connector -> Map.of());

    static final ChangedDefault SHARED_INDEX = new ChangedDefault(
            RefusedMistakes::sharesIndex,
            "validation rejects listed topics that share an index with version.from=offset. The connector keeps"
                    + " running, but before you edit it, give each topic its own connector",
            connector -> Map.of());

    private RefusedMistakes() {}

    private static boolean isRefused(Settings connector, String words) {
        return connector.connector().kind().sink().stream().anyMatch(sink -> {
            ValidationResult result = sink.options().checkInWorker(connector.comparable());
            return result.refusedKeys().stream()
                    .flatMap(key -> result.problemsOf(key).stream())
                    .anyMatch(problem -> problem.contains(words));
        });
    }

    /** In the last release, only the HTTP sink knows this risk. */
    private static Map<String, String> acceptingPlaceholders(Settings connector) {
        if (connector.connector().kind() != ConnectorKind.HTTP_SINK) {
            return Map.of();
        }
        List<String> risks =
                new ArrayList<>(RawOptions.list(connector.connector().config(), Risk.OPTION));
        risks.add(Risk.LITERAL_PLACEHOLDERS.word());
        return Map.of(Risk.OPTION, String.join(",", risks));
    }

    private static boolean sharesIndex(Settings connector) {
        ConnectorKind kind = connector.connector().kind();
        Map<String, String> config = connector.comparable();
        return kind == ConnectorKind.ELASTICSEARCH_SINK
                && kind.sink().orElseThrow().options().collisions(config).areRefused(RawOptions.list(config, "topics"));
    }
}
