package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options for connections to the endpoint. */
public final class EndpointOptions {
    static final String CONNECT_TIMEOUT = "http.connect.timeout.ms";
    static final String REQUEST_TIMEOUT = "http.request.timeout.ms";

    private EndpointOptions() {}

    static void define(OptionGroup group) {
        group.add(
                        DeliveryOptions.IN_FLIGHT,
                        ConfigDef.Type.INT,
                        16,
                        Range.between(1, 1_000),
                        Importance.MEDIUM,
                        "The maximum number of concurrent requests per task. Records with the same key are"
                                + " always sent sequentially.")
                .add(
                        DeliveryOptions.RATE,
                        ConfigDef.Type.DOUBLE,
                        0.0,
                        Range.atLeast(0),
                        Importance.MEDIUM,
                        "The maximum number of requests per second per task, such as 2 or 0.5; 0 sets no limit.")
                .add(
                        CONNECT_TIMEOUT,
                        ConfigDef.Type.INT,
                        30_000,
                        Range.between(1, 300_000),
                        Importance.LOW,
                        "The connection timeout, in milliseconds.")
                .add(
                        REQUEST_TIMEOUT,
                        ConfigDef.Type.INT,
                        30_000,
                        Range.between(1, 3_600_000),
                        Importance.LOW,
                        "The timeout for a whole request, up to the last byte of the response, in milliseconds."
                                + " A request that times out is in doubt.")
                .add(
                        DeliveryOptions.BUFFERED,
                        ConfigDef.Type.INT,
                        5_000,
                        Range.between(1, 1_000_000),
                        Importance.LOW,
                        "The number of pending records at which a task pauses its partitions.")
                .enabledFlag(
                        ServerCheck.ENABLED,
                        Importance.LOW,
                        "Whether validation connects to the endpoint and the delivery table, and fetches a"
                                + " token. It sends no request to the endpoint.");
    }
}
