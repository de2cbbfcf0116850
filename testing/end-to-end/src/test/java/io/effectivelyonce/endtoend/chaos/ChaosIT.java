package io.effectivelyonce.endtoend.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.audit.ViolationKind;
import io.effectivelyonce.endtoend.environment.OutboxSource;
import io.effectivelyonce.endtoend.setup.Setup;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.mail.Mailpit;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Short runs of {@code bin/chaos} with chosen faults. Each has its own servers. */
@Isolated // Its load lasts as long as it runs, and on a busy machine its short sessions cause rebalances.
class ChaosIT {
    private static final long SEED = Long.getLong("seed", 22);

    /** Every fault is to happen, however long they take. */
    private static final Duration LIMIT = Duration.ofHours(1);

    /** Offsets are committed once a second, so each kill still happens while several events are uncommitted. */
    private static final Duration LIGHT_LOAD = Duration.ofMillis(125);

    /** With the polled outbox, so that all plugins take part. */
    @Test
    void whenAWorkerAndTheBrokerAreKilledNothingIsLostDoubledOrWrong() throws SQLException, IOException {
        assertHolds(
                OutboxSource.POLLING,
                LIGHT_LOAD,
                "worker killed",
                "broker killed",
                "column widened between single events",
                "operator replays");
    }

    @Test
    @Tag("slow")
    void whenTheShopsDatabaseFailsOverNewRowsUnderOldKeysArePublished() throws SQLException, IOException {
        assertHolds(OutboxSource.POLLING, Round.FULL_LOAD, "shop database fails over and gives out keys again");
    }

    @Test
    @Tag("slow")
    void sendsEachMailOnceOrListsIt() throws SQLException, IOException {
        Prerequisites.require(Mailpit.isAvailable(), Mailpit.MISSING);
        assertHolds(
                OutboxSource.POLLING,
                Round.FULL_LOAD,
                "worker killed while e-mails await their replies",
                "reply to an e-mail lost",
                "SMTP server killed",
                "business database killed",
                "business database fails over and loses commits");
    }

    @Test
    @Tag("slow")
    void anOperatorWhoFollowsTheCommandsLosesAndDoublesNothing() throws SQLException, IOException {
        assertHolds(
                OutboxSource.DEBEZIUM,
                Round.FULL_LOAD,
                "operator skips an order and reapplies it",
                "operator re-drives a rejected order",
                "operator decides unknown requests",
                "index moved behind its alias",
                "servers slow",
                "operator replays",
                "business database fails over and loses commits");
    }

    @Test
    @Tag("slow")
    void underTheHardestFaultsNothingIsLostDoubledOrWrong() throws SQLException, IOException {
        assertHolds(
                OutboxSource.DEBEZIUM,
                Round.FULL_LOAD,
                "offsets reset to the beginning",
                "table of the sink renamed",
                "business database fails over and loses commits",
                "answer to a bulk request lost",
                "search server answers 429",
                "business database shut down immediately during a batch",
                "poison of every kind",
                "worker frozen beyond its session",
                "answer to COMMIT lost",
                "answers of the mail provider lost");
    }

    private static void assertHolds(OutboxSource source, Duration pause, String... kinds)
            throws SQLException, IOException {
        Checkout checkout = Checkout.find();
        Path folder = Folder.emptied(
                checkout.target().resolve("tests/chaos-" + source.name().toLowerCase(Locale.ROOT)));
        Schedule schedule = new Schedule(SEED);
        List<Schedule.Step> steps = Stream.of(kinds).map(schedule::next).toList();
        PrintStream screen = System.out;
        Round.Result round;
        try (RunLog log = new RunLog(screen, folder)) {
            round = new Round(checkout, folder.resolve("round"), SEED, steps, LIMIT)
                    .run(source, Setup.SAMPLES, pause, log);
        }

        assertThat(round.result().report().violations()).isEmpty();
        assertThat(round.result().report().counts()).hasSize(ViolationKind.values().length);
        assertThat(round.result().alarms()).isEmpty();
        assertThat(round.result().failedSinks()).isEmpty();
        assertThat(round.result().report().doubledByControl())
                .as("invoices that the sink without claims has doubled, which shows that the faults were effective")
                .isPositive();
        Map<String, Integer> met = round.faultsByKind();
        assertThat(kinds)
                .allSatisfy(kind -> assertThat(met.getOrDefault(kind, 0))
                        .as(kind + ": had an effect")
                        .isPositive());
    }
}
