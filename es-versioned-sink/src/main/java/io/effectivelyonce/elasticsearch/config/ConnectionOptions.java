package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.connector.ServerCheck;
import java.net.URL;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The options for node addresses and timeouts. */
public final class ConnectionOptions {
    public static final String URL = "connection.url";
    static final String CONNECT_TIMEOUT = "connection.timeout.ms";
    static final String READ_TIMEOUT = "read.timeout.ms";
    static final String COMPRESSION = "connection.compression";

    private ConnectionOptions() {}

    static void addTo(ConfigDef definitions) {
        connection(new OptionGroup(definitions, "Connection"));
    }

    private static void connection(OptionGroup group) {
        group.add(
                        URL,
                        ConfigDef.Type.LIST,
                        ConfigDef.NO_DEFAULT_VALUE,
                        new NodeUrlsValidator(),
                        Importance.HIGH,
                        "The node URLs, such as http://search-1:9200,http://search-2:9200. Requests are sent"
                                + " round-robin and skip failing nodes. A URL's path is used as a prefix.")
                .add(
                        CONNECT_TIMEOUT,
                        ConfigDef.Type.INT,
                        5_000,
                        Range.between(1, 300_000),
                        Importance.LOW,
                        "The connection timeout, in milliseconds.")
                .add(
                        READ_TIMEOUT,
                        ConfigDef.Type.INT,
                        60_000,
                        Range.between(1, 3_600_000),
                        Importance.LOW,
                        "How long to wait for a response, in milliseconds. A request that times out is retried.")
                .flag(COMPRESSION, Importance.LOW, "Whether to compress requests with gzip.")
                .enabledFlag(
                        ServerCheck.ENABLED,
                        Importance.LOW,
                        "Whether validation contacts the server. The check takes at most 30 seconds.");
    }
}
