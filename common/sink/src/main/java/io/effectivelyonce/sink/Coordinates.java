package io.effectivelyonce.sink;

import org.apache.kafka.connect.sink.SinkRecord;

/** Names a record by its original topic, partition and offset, so that an operator can find it in Kafka. */
public final class Coordinates {
    private Coordinates() {}

    public static String of(SinkRecord record) {
        return "topic " + record.originalTopic() + ", partition " + record.originalKafkaPartition() + ", offset "
                + record.originalKafkaOffset();
    }
}
