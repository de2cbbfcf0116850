package io.effectivelyonce.endtoend.support;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import java.util.Map;

/**
 * A cluster of one worker with the settings of Kafka's connect-distributed.properties, which a test starts and stops.
 */
public record StockWorker(ConnectWorker worker) {
    /** The settings of that file, except for addresses and for the names and sizes of topics. */
    public static final Map<String, String> PROPERTIES = Map.of(
            "key.converter", "org.apache.kafka.connect.json.JsonConverter",
            "value.converter", "org.apache.kafka.connect.json.JsonConverter",
            "key.converter.schemas.enable", "true",
            "value.converter.schemas.enable", "true",
            "offset.flush.interval.ms", "10000");

    static void configure(WorkerSettings worker, Checkout checkout) {
        worker.properties(PROPERTIES).cluster("stock").plugin(checkout.bundle()).later();
    }
}
