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
                        "One or more nodes, such as http://search-1:9200,http://search-2:9200. Requests go to them in turn; a node"
                                + " that can't be reached, times out or responds with 502 to 504 is skipped for up to ten minutes."
                                + " A path is kept as a prefix. Credentials in an address are"
                                + " refused: set connection.username and connection.password. https means TLS; the certificate is checked"
                                + " with elastic.https.*, or with the JVM's trust store.")
                .add(
                        CONNECT_TIMEOUT,
                        ConfigDef.Type.INT,
                        5_000,
                        Range.between(1, 300_000),
                        Importance.LOW,
                        "How long to wait for a connection, in milliseconds. Confluent's default is 1000, but then a single lost"
                                + " packet, which TCP sends again after a second, would count as an outage.")
                .add(
                        READ_TIMEOUT,
                        ConfigDef.Type.INT,
                        60_000,
                        Range.between(1, 3_600_000),
                        Importance.LOW,
                        "How long to wait for the response to a request, in milliseconds. A request without a response"
                                + " is sent again, which is safe but means more work for the server: Confluent's 3000"
                                + " makes a slow cluster slower, because a bulk request may have to wait for replicas"
                                + " and throttled merges.")
                .flag(
                        COMPRESSION,
                        Importance.LOW,
                        "Whether to compress requests with gzip. The server has to allow it (http.compression, on by default)."
                                + " Saves network traffic and costs CPU on both sides.")
                .enabledFlag(
                        ServerCheck.ENABLED,
                        Importance.LOW,
                        "Whether to contact the server when the configuration is validated, for at most 30 seconds. Set"
                                + " it to false to create the connector before the server exists; its tasks start"
                                + " without the server in any case.");
    }
}
