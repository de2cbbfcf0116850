package io.effectivelyonce.cli.kafka;

import java.lang.management.ManagementFactory;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.protocol.ApiKeys;

/** Kafka's clients take longer to load than to answer, so another thread loads them while the command starts. */
public final class ClientClasses {
    private ClientClasses() {}

    /** Loads what has no logger, and so can precede the option that sets the level. */
    public static void preloadProtocol() {
        inBackground(() -> {
            ApiKeys.forId(0);
            ManagementFactory.getPlatformMBeanServer(); // each client registers itself there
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
