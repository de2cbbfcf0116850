package io.effectivelyonce.endtoend.chaos;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.audit.TableAudit;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.OutboxSource;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.endtoend.setup.Setup;
import io.effectivelyonce.endtoend.workload.WalletLoad;
import io.effectivelyonce.localstack.connect.RestFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/** One run on separate servers, with the faults of one seed and the audit. */
final class Round {
    /**
     * The time from one action of the shop to the next that keeps every task busy enough for any fault to have an
     * effect.
     */
    static final Duration FULL_LOAD = Duration.ofMillis(40);

    /**
     * A fault may have no effect, for instance right after another one, and then proves nothing. So it is tried again.
     */
    private static final int TRIES = 3;

    private static final int FAULTS_BETWEEN_VERIFICATIONS = 10;
    private static final int FAULTS_BETWEEN_CORRECTIONS = 5;

    /**
     * The sink of business tables begins by committing each event separately, and changes its way after this many
     * faults.
     */
    private static final int FAULTS_OF_ONE_WAY = 2;

    private final Checkout checkout;
    private final Path folder;
    private final long seed;
    private final List<Schedule.Step> steps;
    private final Duration limit;
    private final Map<String, Integer> struck = new TreeMap<>();

    /**
     * Creates the round of a seed.
     *
     * @param limit the time after which no further step begins
     */
    Round(Checkout checkout, Path folder, long seed, List<Schedule.Step> steps, Duration limit) {
        this.checkout = checkout;
        this.folder = folder;
        this.seed = seed;
        this.steps = steps;
        this.limit = limit;
    }

    /**
     * The result of the round of one seed.
     *
     * @param faultsByKind how often a fault of each kind had an effect, including 0
     */
    record Result(long seed, Map<String, Integer> faultsByKind, ChaosResult result, long seconds) {
        int faults() {
            return faultsByKind.values().stream().mapToInt(Integer::intValue).sum();
        }
    }

    /** Runs the round, with {@code pause} from one action of the shop to the next. */
    Result run(OutboxSource source, Setup setup, Duration pause, RunLog log) throws SQLException, IOException {
        long began = System.nanoTime();
        log.tell("Seed " + seed + ": starting two database servers, Kafka, Elasticsearch and two workers");
        try (Environment environment = Environment.ofFaultRun(checkout, folder, source, setup);
                ShopRun run = ShopRun.ofFaultRun(environment, new Random(seed), pause);
                WalletLoad wallets = new WalletLoad(environment.publisher(), new Random(seed), pause.multipliedBy(2))) {
            environment.awaitFlow();
            VerifyAlarms verify = new VerifyAlarms(environment, log);
            WalletRepairs repairs = new WalletRepairs(environment, wallets, log);
            strikeAll(run, source, verify, repairs, log);
            repairs.correctBadAmounts();
            log.tell("No more faults; " + run.load().committed()
                    + " events so far. Waiting until nothing moves any more");
            run.load().close();
            wallets.close();
            environment.awaitQuiescence();
            verify.ask(true);
            log.tell("Comparing everything with the shop's database");
            try (Connection business = environment.pipeline().business().connection()) {
                run.add(TableAudit.auditRunningBalances(wallets.lines(), business));
            }
            ChaosResult result = new ChaosResult(
                    run.audit(),
                    environment.operator().failures(),
                    environment.operator().restarts(),
                    environment.faultPoints().abortedTransactions(),
                    run.load().committed(),
                    run.republisher().republished(),
                    verify.alarms());
            return new Result(seed, struck, result, (System.nanoTime() - began) / 1_000_000_000);
        }
    }

    private void strikeAll(ShopRun run, OutboxSource source, VerifyAlarms verify, WalletRepairs repairs, RunLog log)
            throws IOException {
        long end = System.nanoTime() + limit.toNanos();
        for (int i = 0; i < steps.size() && System.nanoTime() - end < 0; i++) {
            Schedule.Step step = steps.get(i);
            if (i > 0 && i % FAULTS_OF_ONE_WAY == 0) {
                run.faultPoints().separateEvents(i % (2 * FAULTS_OF_ONE_WAY) == 0);
            }
            if (i % FAULTS_BETWEEN_CORRECTIONS == 0) {
                repairs.replaceBadAmounts();
            }
            run.keepFor(step.pause());
            log.tell("%3d/%d  %s".formatted(i + 1, steps.size(), step.fault().description()));
            if (step.fault().fits(source, run.environment().pipeline().shopDatabase())) {
                strike(step.fault(), run, log);
            } else {
                log.tell("         ... is left out with this source or database");
            }
            verify.after(step.fault());
            if (i % FAULTS_BETWEEN_VERIFICATIONS == 0) {
                verify.ask(false);
            }
        }
        Fault last = Schedule.last(seed);
        log.tell("   last  " + last.description());
        strike(last, run, log);
    }

    private void strike(Fault fault, ShopRun run, RunLog log) {
        Optional<String> reason = fault.reasonToSkip();
        if (reason.isPresent()) {
            log.tell("         ... is left out: " + reason.get());
            return;
        }
        boolean met = false;
        for (int tries = 0; !met && tries < TRIES; tries++) {
            met = hasStruck(fault, run, log);
            run.environment().awaitRunning();
        }
        struck.merge(fault.kind(), met ? 1 : 0, Integer::sum);
    }

    /**
     * Returns whether the fault had an effect. During a rebalance the workers may take longer than the timeout of a
     * request, which isn't an error.
     */
    private static boolean hasStruck(Fault fault, ShopRun run, RunLog log) {
        try {
            boolean met = fault.strike(run);
            if (!met) {
                log.tell("         ... and has met nothing");
            }
            return met;
        } catch (RestFailedException e) {
            log.tell("         ... and was refused: " + e.getMessage());
            run.environment().restoreSinks();
            return false;
        }
    }
}
