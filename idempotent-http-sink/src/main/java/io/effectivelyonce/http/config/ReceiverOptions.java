package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options for connections to the receiver. */
public final class ReceiverOptions {
    static final String CONNECT_TIMEOUT = "http.connect.timeout.ms";
    static final String REQUEST_TIMEOUT = "http.request.timeout.ms";

    private ReceiverOptions() {}

    static void define(OptionGroup group) {
        group.add(
                        DeliveryOptions.IN_FLIGHT,
                        ConfigDef.Type.INT,
                        16,
                        Range.between(1, 1_000),
                        Importance.MEDIUM,
                        "The maximum number of requests that a task has in flight. Records with the same key are always"
                                + " sent one after the other.")
                .add(
                        DeliveryOptions.RATE,
                        ConfigDef.Type.DOUBLE,
                        0.0,
                        Range.atLeast(0),
                        Importance.MEDIUM,
                        "The maximum number of requests that a task starts in a second, such as 2 or 0.5; 0"
                                + " sets no limit.")
                .add(
                        CONNECT_TIMEOUT,
                        ConfigDef.Type.INT,
                        30_000,
                        Range.between(1, 300_000),
                        Importance.LOW,
                        "How long to wait for a connection, in milliseconds.")
                .add(
                        REQUEST_TIMEOUT,
                        ConfigDef.Type.INT,
                        30_000,
                        Range.between(1, 3_600_000),
                        Importance.LOW,
                        "How long a request may take from its start to the last byte of the response, in milliseconds. After"
                                + " that, it is unknown whether it was processed.")
                .add(
                        DeliveryOptions.BUFFERED,
                        ConfigDef.Type.INT,
                        5_000,
                        Range.between(1, 1_000_000),
                        Importance.LOW,
                        "How many records without an outcome a task holds before it pauses its partitions.")
                .enabledFlag(
                        ServerCheck.ENABLED,
                        Importance.LOW,
                        "Whether validation connects to the receiver and the delivery table, and fetches a token. It"
                                + " sends the receiver no request.");
    }
}
