package io.effectivelyonce.cli.sink;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.sink.RecordException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;

/**
 * The configurations that a sink had before its present one, as far as the workers' config topic still has them. They are the only evidence
 * that a record without a claim was filtered, or that a delivery table is older than its rows. Without them the record stays unexplained, so
 * a topic that can't be read is no failure.
 */
public final class EarlierConfigurations {
    /** How long tasks may go on with a configuration that was replaced. */
    private static final Duration RESTART = Duration.ofMinutes(10);

    /** By the time at which each was replaced. */
    private final NavigableMap<Long, Sink> replaced = new TreeMap<>();

    private long deliveryTableSince = Long.MAX_VALUE;

    public EarlierConfigurations(Sink sink) {
        List<ConsumerRecord<byte[], byte[]>> stored = new ArrayList<>();
        try {
            sink.reader()
                    .read(
                            sink.reader()
                                    .ranges(sink.worker().configTopic().stream().toList()),
                            batch -> batch.stream()
                                    .filter(record -> ("connector-" + sink.name()).equals(Texts.of(record.key()))
                                            && record.value() != null)
                                    .forEach(stored::add));
            Map<String, String> today =
                    ConfigFiles.under("delivery.", sink.connector().config());
            for (int i = 0; i < stored.size(); i++) {
                Map<String, String> options = ConfigFiles.options(
                        new ObjectMapper().readTree(stored.get(i).value()).path("properties"));
                long inForce = stored.get(i).timestamp() + (i == 0 ? 0 : RESTART.toMillis());
                deliveryTableSince = ConfigFiles.under("delivery.", options).equals(today)
                        ? Math.min(deliveryTableSince, inForce)
                        : Long.MAX_VALUE;
                if (i + 1 < stored.size()) {
                    long end = stored.get(i + 1).timestamp();
                    sink.cluster()
                            .asSink(new Connector(options, Optional.empty()))
                            .ifPresent(earlier -> replaced.put(end, earlier));
                }
            }
        } catch (IOException | CommandException | KafkaException e) {
            replaced.clear();
            deliveryTableSince = Long.MAX_VALUE;
        }
    }

    /** Whether the sink has had today's delivery table ever since the record's time. */
    public boolean hadDeliveryTable(ConsumerRecord<byte[], byte[]> raw) {
        return raw.timestamp() > deliveryTableSince;
    }

    /** Whether the configuration that was in force at the record's time excludes it. */
    public boolean filter(ConsumerRecord<byte[], byte[]> raw) {
        Map.Entry<Long, Sink> then = replaced.higherEntry(raw.timestamp());
        try {
            return then != null
                    && then.getValue()
                            .records()
                            .decode(raw)
                            .map(then.getValue().inspector()::filters)
                            .orElse(true);
        } catch (CommandException | RecordException e) {
            return false;
        }
    }
}
