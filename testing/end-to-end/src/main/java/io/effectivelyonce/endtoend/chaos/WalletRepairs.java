package io.effectivelyonce.endtoend.chaos;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.Sink;
import io.effectivelyonce.endtoend.workload.WalletLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives some wallets bad amounts, so that their keys are held while faults strike, and later corrects each amount with
 * one command. The wallets' events go on meanwhile.
 */
final class WalletRepairs {
    private final Environment environment;
    private final WalletLoad load;
    private final RunLog log;
    private List<WalletLoad.Line> open = List.of();

    WalletRepairs(Environment environment, WalletLoad load, RunLog log) {
        this.environment = environment;
        this.load = load;
        this.log = log;
    }

    /** Corrects the earlier bad amounts, and publishes new ones. */
    void replaceBadAmounts() throws IOException {
        correctBadAmounts();
        open = load.publishBadAmounts();
    }

    void correctBadAmounts() throws IOException {
        Sink sink = environment.sink(Connector.SINK_WALLETS);
        Path file = environment.pipeline().stack().folder().resolve("corrected-amount.json");
        for (WalletLoad.Line line : open) {
            environment.awaitPassed(sink);
            Files.writeString(file, line.value());
            environment
                    .command("dead-letters redrive " + sink.name() + " --key " + line.wallet() + " --value-file " + file
                            + " --execute")
                    .succeeded();
            log.tell("         the operator has corrected an amount of " + line.wallet());
        }
        open = List.of();
    }
}
