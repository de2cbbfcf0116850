package io.effectivelyonce.cli.advice;

import static io.effectivelyonce.cli.advice.Rule.adviseIf;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.kafka.KafkaTransactions;
import io.effectivelyonce.cli.sink.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reports a source that uses the transaction protocol of Kafka 3. Under that protocol, a commit request that arrives
 * late can end the producer's next transaction, and so commit an offset without all of its records (KAFKA-17754). The
 * newer protocol needs both a Kafka 4 worker and brokers on which it is enabled.
 */
public final class TransactionProtocolAdvice {
    private static final Set<ConnectorKind> SOURCES =
            Set.of(ConnectorKind.POLLING_SOURCE, ConnectorKind.DEBEZIUM_POSTGRES, ConnectorKind.DEBEZIUM_MYSQL);

    /** Confluent Platform 7 contains Kafka 3, and reports versions such as {@code 7.9.1-ccs} or {@code 7.9.1-ce}. */
    private static final Pattern KAFKA_3 = Pattern.compile("3\\..*|7\\..*-(ccs|ce)");

    private static final int SAFE_PROTOCOL = 2;
    private static final String RISK =
            "the source uses Kafka 3's transaction protocol, under which a late commit can lose events";
    private static final String PAGE = "docs/reference/deployment.md#transaction-limitations";

    private final Cluster cluster;

    private TransactionProtocolAdvice(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns no advice if the CLI can't confirm that the source uses transactions, or if the servers don't answer. */
    public static List<String> of(Connector source, Cluster cluster) {
        if (!SOURCES.contains(source.kind())) {
            return List.of();
        }
        TransactionProtocolAdvice rules = new TransactionProtocolAdvice(cluster);
        AdviceList advice = new AdviceList(new Settings(source, cluster.worker()), cluster.report());
        advice.check("the worker's transaction protocol", rules::worker);
        advice.check("the brokers' transaction protocol", rules::brokers);
        List<String> fixes = advice.lines();
        return fixes.isEmpty()
                ? List.of()
                : List.of(RISK + "; " + String.join(", and ", fixes) + ". Until then, run verify after each failure"
                        + " of the source; see " + PAGE);
    }

    private Optional<String> worker(Settings source) {
        return adviseIf(
                usesTransactions(source)
                        && !source.connector().isFromFile()
                        && isKafka3(cluster.connect().version()),
                "ask the workers' owner to upgrade them to Kafka 4");
    }

    static boolean isKafka3(String workerVersion) {
        return KAFKA_3.matcher(workerVersion).matches();
    }

    private Optional<String> brokers(Settings source) {
        if (!usesTransactions(source)) {
            return Optional.empty();
        }
        KafkaTransactions kafka =
                new KafkaTransactions(cluster.admin(cluster.logins().producer(source.connector())));
        return adviseIf(
                kafka.protocolVersion() < SAFE_PROTOCOL,
                "ask the brokers' owner to enable Kafka 4's feature transaction.version=2");
    }

    /** A worker with exactly-once support runs every source in transactions, whether or not the source asks for it. */
    private static boolean usesTransactions(Settings source) {
        return source.is("exactly.once.support", "required")
                || source.ofWorker("exactly.once.source.support").equalsIgnoreCase("enabled");
    }
}
