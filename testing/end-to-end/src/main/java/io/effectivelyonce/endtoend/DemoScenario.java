package io.effectivelyonce.endtoend;

import io.effectivelyonce.endtoend.audit.AuditReport;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.OutboxSource;
import io.effectivelyonce.endtoend.environment.OutcomeCounters;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.environment.Topic;
import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.ShopRun;
import io.effectivelyonce.endtoend.fault.connect.KillWorker;
import io.effectivelyonce.endtoend.fault.connect.ResetToBeginning;
import io.effectivelyonce.endtoend.fault.records.Republish;
import io.effectivelyonce.endtoend.fault.records.RepublishOutdated;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One run of the demo. Orders become invoices, reservations, ledger entries and e-mails, while the worker is killed,
 * offsets are reset and events are published again. When all events are processed, everything is compared with the
 * shop's database.
 */
final class DemoScenario {
    private static final Limit ARRIVAL = Limit.ofSeconds(300).lookingEvery(Duration.ofMillis(100));
    private static final int KILLS = 3;
    private static final int REPETITIONS = 3;

    private final Pipeline pipeline;
    private final int orders;
    private final Random random;
    private final ProgressListener progress;
    private int kills;
    private int resets;

    DemoScenario(Pipeline pipeline, int orders, long seed, ProgressListener progress) {
        this.pipeline = pipeline;
        this.orders = orders;
        this.random = new Random(seed);
        this.progress = progress;
    }

    /**
     * Runs the demo on a pipeline that was just started. {@code began} is the {@link System#nanoTime()} from which the
     * duration is counted.
     */
    RunResult run(OutboxSource source, long began) throws SQLException, IOException {
        return run(source, began, () -> {});
    }

    /** Runs the demo, and a further check when all events have been processed and the servers are still running. */
    RunResult run(OutboxSource source, long began, Runnable checkAtRest) throws SQLException, IOException {
        progress.tell("Registering the connectors");
        try (Environment environment = Environment.ofDemo(pipeline, source);
                OutcomeCounters outcomes =
                        new OutcomeCounters(pipeline.stack().connect().metrics())) {
            progress.tell("Placing " + orders + " orders");
            try (ShopRun run = ShopRun.ofDemo(environment, orders, random)) {
                Faults faults = new Faults(run, outcomes);
                strikeDuringOrders(run, schedule(faults));
                // Hardly any newer version follows these events, so a sink that applied them would stay wrong.
                faults.republish(", late");
                progress.tell("Placing the last order");
                run.load().close();
                progress.tell("Waiting until nothing moves any more");
                await(
                        run,
                        () -> environment
                                .quiescence()
                                .pending(environment.sinks())
                                .isEmpty(),
                        () -> String.join("; ", environment.quiescence().pending(environment.sinks())));
                invoiced();
                progress.tell("Comparing everything with the shop's database");
                outcomes.sample();
                AuditReport report = run.audit();
                progress.tell("Asking effectively-once verify");
                List<CommandRun> verified = verify();
                checkAtRest.run();
                Summary summary = new Summary(
                        orders,
                        run.load().committed(),
                        kills,
                        resets,
                        run.republisher().republished(),
                        Summary.Sink.of(report, outcomes.duplicates()),
                        new Summary.Control(report.doubledByControl()),
                        Summary.Mails.of(report),
                        Summary.Documents.of(report, outcomes.stale()),
                        Summary.Copies.of(report),
                        environment.watch().deadLetters().size(),
                        (System.nanoTime() - began) / 1_000_000_000);
                return new RunResult(summary, report, verified);
            }
        }
    }

    /** The controls are left out: they record nothing, so nothing can be known about them. */
    private List<CommandRun> verify() {
        List<CommandRun> runs = new ArrayList<>();
        for (String arguments : List.of(
                "sink-tables --rows",
                "sink-indices --rows",
                "source-outbox source-email-outbox sink-business sink-products sink-emails")) {
            runs.add(CommandRun.on(pipeline.stack().connect(), "verify " + arguments));
        }
        return runs;
    }

    /** The faults of the demo. Each method returns when all connectors run again. */
    private final class Faults {
        private final ShopRun run;
        private final OutcomeCounters outcomes;

        Faults(ShopRun run, OutcomeCounters outcomes) {
            this.run = run;
            this.outcomes = outcomes;
        }

        void killWorker() {
            progress.tell("Killing the worker (SIGKILL) at order " + run.load().placed());
            strike(new KillWorker(0, Duration.ZERO));
            kills++;
        }

        void resetOffsets() {
            progress.tell("Sending the sinks back to the beginning");
            for (Connector sink : Connector.SINKS) {
                strike(new ResetToBeginning(sink));
                resets++;
            }
        }

        /** Kills the worker while the sinks read their topics again. The orders wait for the replay to begin. */
        void killDuringReplay() {
            run.load().pause();
            long middle = count("invoices_naive") + (long) (invoiced() * random.nextDouble());
            resetOffsets();
            run.load().resume();
            await(run, () -> count("invoices_naive") >= middle, () -> "the control has not read its topic again");
            killWorker();
        }

        void republish(String when) {
            progress.tell("Publishing old events again" + when);
            strike(new Republish(Topic.ORDERS, Math.max(1, orders / 20), random.nextLong()));
            strike(new RepublishOutdated(Math.max(1, orders / 40), random.nextLong()));
        }

        private void strike(Fault fault) {
            // the counts of a task are lost when it ends
            outcomes.sample();
            fault.strike(run);
            run.environment().awaitRunning();
        }
    }

    /** The kills and repetitions in a random order, with a reset of the offsets in the middle and at the end. */
    private List<Runnable> schedule(Faults faults) {
        List<Runnable> schedule = new ArrayList<>();
        schedule.addAll(Collections.nCopies(KILLS, faults::killWorker));
        schedule.addAll(Collections.nCopies(REPETITIONS, () -> faults.republish("")));
        Collections.shuffle(schedule, random);
        schedule.add(schedule.size() / 2, faults::resetOffsets);
        schedule.add(faults::killDuringReplay);
        return schedule;
    }

    /**
     * Gives each fault an equal share of the orders, and strikes in the first half of that share. The next share waits
     * for the invoices, because a slow restart of the worker would otherwise leave no orders for the later faults.
     */
    private void strikeDuringOrders(ShopRun run, List<Runnable> schedule) {
        for (int i = 0; i < schedule.size(); i++) {
            long begin = run.load().placed();
            long end = (long) Math.ceil((orders - 1.0) * (i + 1) / schedule.size());
            long due = begin + (long) ((end - begin) * random.nextDouble(0.2, 0.5));
            run.load().setLimit(end);
            await(run, () -> run.load().placed() >= due, () -> "the shop has not placed " + due + " orders");
            schedule.get(i).run();
            await(run, () -> invoiced() >= end, () -> missing(end));
        }
    }

    private long invoiced() {
        long invoiced = count("invoices");
        progress.progress(invoiced);
        return invoiced;
    }

    private long count(String table) {
        try {
            return Long.parseLong(
                    pipeline.business().rows("select count(*) from " + table).get(0));
        } catch (SQLException e) {
            throw new IllegalStateException("Table " + table + " can't be read", e);
        }
    }

    private String missing(long due) {
        return count("invoices") + " of " + due + " invoices are there";
    }

    private static void await(ShopRun run, BooleanSupplier condition, Supplier<String> report) {
        ARRIVAL.await(
                () -> {
                    run.environment().operator().requireNoFailure();
                    return condition.getAsBoolean();
                },
                report);
    }
}
