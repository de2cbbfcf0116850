package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.audit.Audit;
import io.effectivelyonce.endtoend.audit.AuditReport;
import io.effectivelyonce.endtoend.audit.AuditResult;
import io.effectivelyonce.endtoend.audit.InterimProductAudit;
import io.effectivelyonce.endtoend.audit.VersionWatch;
import io.effectivelyonce.endtoend.environment.Environment;
import io.effectivelyonce.endtoend.environment.FaultPoints;
import io.effectivelyonce.endtoend.workload.EventRepublisher;
import io.effectivelyonce.endtoend.workload.LargeOrders;
import io.effectivelyonce.endtoend.workload.LoadGenerator;
import io.effectivelyonce.endtoend.workload.PoisonPublisher;
import io.effectivelyonce.endtoend.workload.WorkloadGenerator;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * One run of the demo or of {@code bin/chaos}: an environment with load from the shop, in which faults strike, and the
 * audit at the end. When a fault returns, all servers are running and all connectors are registered, but they may not
 * have recovered yet.
 */
public final class ShopRun implements AutoCloseable {
    /** The demo's orders flow for about this time in all, whatever their number. */
    private static final Duration DEMO = Duration.ofSeconds(20);
    /** The longest time between two actions. With few orders, the demo is therefore shorter. */
    private static final Duration MAX_PAUSE = Duration.ofMillis(50);

    private static final double ACTIONS_PER_ORDER = 1.5;

    private final Environment environment;
    private final LoadGenerator load;
    private final EventRepublisher republisher;
    private final PoisonPublisher poison;
    private final LargeOrders largeOrders;
    private final InterimProductAudit products;
    private final VersionWatch versions;
    private final Set<String> rejectedOrders = new HashSet<>();
    private final List<AuditResult> auditsOfFaults = new ArrayList<>();

    private ShopRun(Environment environment, WorkloadGenerator workload, Duration pause, long limit) {
        this.environment = environment;
        republisher = new EventRepublisher(environment.watch(), environment.publisher());
        poison = new PoisonPublisher(environment.publisher());
        largeOrders = new LargeOrders(environment.pipeline().shop());
        products = new InterimProductAudit(environment);
        versions = new VersionWatch(environment.pipeline().search());
        load = new LoadGenerator(environment.pipeline().shop(), workload, pause, limit);
    }

    /** Sets the pace for this number of orders. They begin when the caller raises the limit of the load. */
    public static ShopRun ofDemo(Environment environment, int orders, Random random) {
        Duration pause = Duration.ofNanos((long) (DEMO.toNanos() / (orders * ACTIONS_PER_ORDER)));
        return new ShopRun(
                environment,
                // the shipped sink doesn't delete documents of products
                WorkloadGenerator.withoutSeasons(random),
                pause.compareTo(MAX_PAUSE) < 0 ? pause : MAX_PAUSE,
                0);
    }

    /** Places orders until the load is closed, with this time from one action of the shop to the next. */
    public static ShopRun ofFaultRun(Environment environment, Random random, Duration pause) throws SQLException {
        environment.pipeline().shop().run(environment.pipeline().shopDatabase().allowTyingDeletes());
        return new ShopRun(environment, WorkloadGenerator.withSeasons(random), pause, Long.MAX_VALUE);
    }

    /** The servers and connectors. */
    public Environment environment() {
        return environment;
    }

    /** The places where faults interfere with the servers that the sinks write to. */
    public FaultPoints faultPoints() {
        return environment.faultPoints();
    }

    /** The load from the shop. */
    public LoadGenerator load() {
        return load;
    }

    /** Places orders whose events are nearly too large for a producer. */
    public LargeOrders largeOrders() {
        return largeOrders;
    }

    /** Publishes events again. */
    public EventRepublisher republisher() {
        return republisher;
    }

    /** Publishes invalid records. */
    public PoisonPublisher poison() {
        return poison;
    }

    /** Tells the audit that this valid order is to be a dead letter. It must have its effects all the same. */
    public void expectRejection(String key) {
        rejectedOrders.add(key);
    }

    /** Adds what a fault has checked to the audit at the end. */
    public void add(AuditResult result) {
        auditsOfFaults.add(result);
    }

    /** Compares the events of products with the index during the run. */
    public InterimProductAudit products() {
        return products;
    }

    /** Keeps the current state for this time. */
    public void keepFor(Duration time) {
        try {
            new CountDownLatch(1).await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted during a fault", e);
        }
    }

    /** Compares everything with the shop's database. The load must be closed and all events processed. */
    public AuditReport audit() throws SQLException, IOException {
        List<AuditResult> interim = new ArrayList<>(products.results());
        interim.add(versions.result());
        interim.addAll(auditsOfFaults);
        return new Audit(environment, poison.keys(), rejectedOrders, interim).report();
    }

    /** Ends the load and the watch on the versions. The caller closes the environment. */
    @Override
    public void close() {
        versions.close();
        load.close();
    }
}
