package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.core.config.RawOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.KafkaException;

/** Reports the rows that an outbox router has recently sent to its quarantine topic. */
final class QuarantinedRows {
    private static final String OPTION = "quarantine.topic";
    private static final Duration PERIOD = Duration.ofHours(24);

    /** The count ends here, because monitoring repeats it every minute. */
    private static final int MAX_ROWS = 10_000;

    private QuarantinedRows() {}

    static void addTo(ConnectorStatus status, Cluster cluster) {
        String configured = RawOptions.text(status.connector.outboxRouter().orElse(Map.of()), OPTION);
        if (configured.isEmpty()) {
            return;
        }
        try {
            long rows = count(status.connector, List.of(cluster.worker().resolve(OPTION, configured)), cluster);
            // Beyond the limit the count depends on the sizes of the batches, and could rise without a new row.
            status.gauges.put(ConnectorStatus.Gauge.QUARANTINED_ROWS, Math.min(rows, MAX_ROWS));
            if (rows > 0) {
                String text = "rows sent to " + configured + " in the last " + PERIOD.toHours() + " hours: "
                        + (rows > MAX_ROWS ? "more than " + MAX_ROWS : rows) + "; see " + OutboxTopics.QUARANTINE_PAGE;
                status.addUrgent(Notice.Kind.QUARANTINED, text);
            }
        } catch (CommandException | KafkaException e) {
            boolean lacksAddress = e instanceof CommandException failure && failure.exitCode() == ExitCodes.USAGE;
            if (lacksAddress || (cluster.usesOperatorCredentials() && configured.contains("${"))) {
                status.addUnchecked("its quarantine");
            } else {
                status.addUrgent(Notice.Kind.QUARANTINED, "the rows can't be counted: " + Texts.messageOf(e));
            }
        }
    }

    /** Reads the records, because the topic's offsets also count aborted records and the markers of transactions. */
    private static long count(Connector source, List<String> topics, Cluster cluster) {
        TopicReader reader = cluster.reader(source, topics, true);
        AtomicLong rows = new AtomicLong();
        reader.readWhile(reader.ranges(topics, Instant.now().minus(PERIOD)), batch -> {
            long found = batch.stream()
                    .filter(record -> OutboxTopics.problemOf(record).isPresent())
                    .count();
            return rows.addAndGet(found) <= MAX_ROWS;
        });
        return rows.get();
    }
}
