package io.effectivelyonce.endtoend.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.audit.ViolationKind;
import io.effectivelyonce.endtoend.environment.OutboxSource;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A short run of {@code bin/chaos}, with a seed whose schedule begins with the hardest faults. */
// it takes the longest, so it starts first, and other tests run at the same time
@Order(1)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ChaosIT {
    private static final long SEED = 662_539_545;
    private static final int HARDEST = 9;
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @Test
    void underTheHardestFaultsNothingIsLostDoubledOrWrong() throws SQLException, IOException {
        Checkout checkout = Checkout.find();
        Path folder = Folder.emptied(checkout.target().resolve("tests").resolve("chaos"));
        PrintStream screen = System.out;
        Round.Result round;
        try (RunLog log = new RunLog(screen, folder)) {
            round = new Round(checkout, folder.resolve("round"), SEED, HARDEST, HARDEST, LIMIT)
                    .run(OutboxSource.DEBEZIUM, log);
        }

        assertThat(round.result().report().violations()).isEmpty();
        assertThat(round.result().report().counts()).hasSize(ViolationKind.values().length);
        assertThat(round.result().failedSinks()).isEmpty();
        assertThat(round.result().report().doubledByControl())
                .as("invoices that the sink without claims has doubled, which shows that the faults were effective")
                .isPositive();
        Map<String, Integer> met = round.faultsByKind();
        assertThat(new String[] {
                    "offsets reset to the beginning",
                    "table of the sink renamed",
                    "answer to a bulk request lost",
                    "search server answers 429",
                    "business database shut down immediately during a batch",
                    "poison of every kind",
                    "worker frozen beyond its session",
                    "answer to COMMIT lost",
                    "answers of the mail provider lost"
                })
                .allSatisfy(kind -> assertThat(met.getOrDefault(kind, 0))
                        .as(kind + ": had an effect")
                        .isPositive());
    }
}
