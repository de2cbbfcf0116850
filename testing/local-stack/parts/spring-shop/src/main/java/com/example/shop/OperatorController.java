package com.example.shop;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Starts and stops the relay and the listeners, while the rest of the application keeps running. */
@RestController
class OperatorController {
    private final Relay relay;
    private final KafkaListenerEndpointRegistry listeners;

    OperatorController(Relay relay, KafkaListenerEndpointRegistry listeners) {
        this.relay = relay;
        this.listeners = listeners;
    }

    @PostMapping("/relay/start")
    void startRelay() {
        relay.setRunning(true);
    }

    @PostMapping("/relay/stop")
    void stopRelay() {
        relay.setRunning(false);
    }

    @PostMapping("/listeners/start")
    void startListeners() {
        replaceable().forEach(MessageListenerContainer::start);
    }

    @PostMapping("/listeners/stop")
    void stopListeners() throws InterruptedException {
        stop(replaceable());
    }

    @PostMapping("/shipping/start")
    void startShipping() {
        listeners.getListenerContainer(DatabaseListeners.SHIPPING).start();
    }

    @PostMapping("/shipping/stop")
    void stopShipping() throws InterruptedException {
        stop(List.of(listeners.getListenerContainer(DatabaseListeners.SHIPPING)));
    }

    /** Returns when all their consumers are closed. A plain {@code stop()} would give up after ten seconds. */
    private static void stop(List<MessageListenerContainer> containers) throws InterruptedException {
        CountDownLatch closed = new CountDownLatch(containers.size());
        containers.forEach(container -> container.stop(closed::countDown));
        closed.await();
    }

    private List<MessageListenerContainer> replaceable() {
        return listeners.getListenerContainers().stream()
                .filter(container -> !DatabaseListeners.SHIPPING.equals(container.getListenerId()))
                .toList();
    }
}
