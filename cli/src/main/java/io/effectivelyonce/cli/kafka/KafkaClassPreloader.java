package io.effectivelyonce.cli.kafka;

import java.lang.management.ManagementFactory;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Preloads the classes of Kafka's clients in a background thread while the CLI starts, because loading them takes
 * longer than their requests.
 */
public final class KafkaClassPreloader {
    private KafkaClassPreloader() {}

    /** Loads only classes without a logger, so that it can run before {@code --verbose} has set the log level. */
    public static void preloadProtocol() {
        inBackground(() -> {
            ApiKeys.forId(0);
            ManagementFactory.getPlatformMBeanServer(); // Each client registers its metrics there.
        });
    }

    public static void preload() {
        inBackground(() -> {
            AdminClientConfig.configNames();
            ConsumerConfig.configNames();
        });
    }

    private static void inBackground(Runnable loading) {
        Thread thread = new Thread(loading, "preload");
        thread.setDaemon(true);
        thread.start();
    }
}
