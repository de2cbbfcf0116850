package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.connector.ServerCheck;
import java.net.URL;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Addresses of the nodes, and timeouts. */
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
                        "One or more nodes, such as http://search-1:9200,http://search-2:9200. Requests go to them in"
                                + " turn, and skip a node that fails. A path is kept as a prefix.")
                .add(
                        CONNECT_TIMEOUT,
                        ConfigDef.Type.INT,
                        5_000,
                        Range.between(1, 300_000),
                        Importance.LOW,
                        "How long to wait for a connection, in milliseconds.")
                .add(
                        READ_TIMEOUT,
                        ConfigDef.Type.INT,
                        60_000,
                        Range.between(1, 3_600_000),
                        Importance.LOW,
                        "How long to wait for the response to a request, in milliseconds. After that, the request is"
                                + " sent again.")
                .flag(COMPRESSION, Importance.LOW, "Whether to compress requests with gzip.")
                .enabledFlag(
                        ServerCheck.ENABLED,
                        Importance.LOW,
                        "Whether to contact the server when the configuration is validated, for at most 30 seconds.");
    }
}
