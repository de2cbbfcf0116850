package io.effectivelyonce.endtoend.environment;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.setup.Setup;
import io.effectivelyonce.endtoend.setup.ShopDatabase;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.LocalStackBuilder;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import io.effectivelyonce.localstack.kafka.KafkaBroker;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** Starts the servers of a fault run, with short session timeouts, so that a lost group member is noticed soon. */
final class FaultRunServers {
    /** The server that holds the business database. */
    static final String BUSINESS_SERVER = "postgres-business";

    /** Longer than a killed broker needs to return; see {@link #equip}. */
    private static final Duration TRANSACTION = Duration.ofSeconds(20);

    /** A transaction that a running broker leaves open for this long is hanging. */
    static final Duration HANGING = TRANSACTION.multipliedBy(3);

    /**
     * Topics accept larger records than producers send by default, so that tests reach the limit of the producer, not
     * of the topic.
     */
    private static final Map<String, String> LARGE_RECORDS =
            Map.of("max.message.bytes", Integer.toString(Publisher.MAX_BYTES));

    private FaultRunServers() {}

    /** Starts the servers with their data in the folder, which must be empty, and creates the tables and topics. */
    static Pipeline start(Checkout checkout, Path folder, Setup setup) throws SQLException {
        MailProvider mail = MailProvider.withKeys();
        try {
            return start(checkout, folder, setup, mail);
        } catch (SQLException | RuntimeException e) {
            mail.close();
            throw e;
        }
    }

    private static Pipeline start(Checkout checkout, Path folder, Setup setup, MailProvider mail) throws SQLException {
        LocalStackBuilder plan = setup.shop() == ShopDatabase.MYSQL
                ? LocalStack.in(folder).mysql(MySqlVersion.MYSQL_8_4)
                : LocalStack.in(folder).postgres();
        LocalStack stack = plan
                // With the default timeouts, a run would mostly wait for the servers to notice its faults.
                .postgres(BUSINESS_SERVER, postgres -> postgres.set("deadlock_timeout", "200ms"))
                .kafka(kafka -> kafka.set("transaction.abort.timed.out.transaction.cleanup.interval.ms", 1000)
                        .set("group.min.session.timeout.ms", 1000))
                .elasticsearch()
                .connect(worker -> equip(worker, checkout, setup, mail))
                .connect(worker -> equip(worker, checkout, setup, mail))
                .start();
        try {
            createTopics(stack.kafka());
            return Pipeline.on(checkout, stack, setup.shop(), stack.postgres(BUSINESS_SERVER), mail);
        } catch (SQLException | RuntimeException e) {
            stack.close();
            throw e;
        }
    }

    /** Creates the topics that need several partitions or accept larger records. */
    private static void createTopics(KafkaBroker kafka) {
        for (Topic topic : Topic.values()) {
            kafka.createTopic(topic.title(), Environment.PARTITIONS, LARGE_RECORDS);
        }
        kafka.createTopic(TopicWatch.WALLETS, Environment.PARTITIONS);
        for (Connector sink : Connector.eventSinks()) {
            kafka.createTopic(sink.deadLetters(), 1, LARGE_RECORDS);
        }
    }

    /**
     * Configures a worker like the shipped ones, but a lost group member is noticed after three seconds, and its tasks
     * are reassigned almost at once. The transaction timeout is long, because a killed broker returns only after its
     * own session of nine seconds.
     *
     * <p>On a slow machine the session of a healthy member may end too. That is the fault "worker frozen beyond its
     * session", under which every guarantee must hold, so no result depends on it.
     */
    private static void equip(WorkerSettings worker, Checkout checkout, Setup setup, MailProvider mail) {
        Pipeline.equip(worker, checkout, mail);
        worker.set("session.timeout.ms", 3000)
                .set("heartbeat.interval.ms", 1000)
                .set("consumer.session.timeout.ms", 3000)
                .set("consumer.heartbeat.interval.ms", 1000)
                .set("scheduled.rebalance.max.delay.ms", 500)
                .set("producer.transaction.timeout.ms", TRANSACTION.toMillis())
                .set("offset.flush.interval.ms", 1000)
                .set("config.providers", "env,file")
                .set("config.providers.file.class", "org.apache.kafka.common.config.provider.FileConfigProvider");
        if (!setup.transactions()) {
            worker.set("exactly.once.source.support", "disabled");
        }
        if (setup.shop() == ShopDatabase.MYSQL) {
            worker.plugin("debezium-mysql");
        }
    }
}
