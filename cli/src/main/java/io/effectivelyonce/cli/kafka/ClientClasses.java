package io.effectivelyonce.cli.kafka;

import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;

/** Kafka's clients take longer to load than to answer, so they are loaded while the command asks Connect. */
public final class ClientClasses {
    private ClientClasses() {}

    public static void preload() {
        Thread thread = new Thread(
                () -> {
                    AdminClientConfig.configNames();
                    ConsumerConfig.configNames();
                },
                "preload");
        thread.setDaemon(true);
        thread.start();
    }
}
