package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.cli.output.CommandException;

/**
 * Detects a source that requires exactly-once support on a worker that has it disabled. Connect checks this only when a
 * configuration is submitted, so the source keeps running without transactions if support is disabled later.
 */
final class RequiredTransactions {
    private static final String SUPPORT = "exactly.once.source.support";

    private RequiredTransactions() {}

    static void addTo(ConnectorStatus status, WorkerConfig worker) {
        Connector source = status.connector;
        String written = source.written("exactly.once.support");
        String wanted = CommandException.valueOr(() -> worker.resolve("exactly.once.support", written), written);
        if (!wanted.strip().equalsIgnoreCase("required")) {
            return;
        }
        String support = CommandException.valueOr(() -> worker.option(SUPPORT).orElse(null), null);
        if (support == null) {
            status.addUnchecked("whether its worker has the transactions that it requires");
        } else if (!support.strip().equalsIgnoreCase("enabled")) {
            status.addUrgent(
                    Notice.Kind.WARNING,
                    "it has exactly.once.support=required, but its worker lacks " + SUPPORT + "=enabled, so it can"
                            + " publish records twice and revert rows in a CDC replica; ask the workers' owner to"
                            + " follow docs/reference/deployment.md#exactly-once-sources");
        }
    }
}
