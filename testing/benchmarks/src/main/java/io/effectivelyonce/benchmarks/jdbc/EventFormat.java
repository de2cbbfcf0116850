package io.effectivelyonce.benchmarks.jdbc;

import java.util.List;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The kind of events that a topic has. */
interface EventFormat {
    /** The name of the format in names of topics. */
    String title();

    boolean withSchema();

    /** The topics over which the events are spread, if the backlog has this name. */
    default List<String> topics(String name) {
        return List.of(name);
    }

    /** Returns a function that makes the same records in every run, if it is called with 0, 1, 2 and so on. */
    IntFunction<ProducerRecord<String, String>> records(String topic, int partitions);
}
