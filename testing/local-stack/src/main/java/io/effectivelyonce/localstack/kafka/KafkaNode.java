package io.effectivelyonce.localstack.kafka;

import io.effectivelyonce.localstack.server.Ports;

/**
 * The place of a Kafka server in its cluster. Each cluster has one controller, which is the node 1.
 *
 * @param controllerPort the port of that controller
 */
record KafkaNode(String name, int id, boolean isBroker, int controllerPort) {
    static final int CONTROLLER = 1;

    /** Returns a broker that is its own controller. */
    static KafkaNode alone() {
        return new KafkaNode("kafka", CONTROLLER, true, Ports.free());
    }

    /** Returns a controller that is no broker. */
    static KafkaNode controller() {
        return new KafkaNode("kafka-controller", CONTROLLER, false, Ports.free());
    }

    /** Returns a broker of this controller's cluster. */
    KafkaNode broker(int brokerId) {
        return new KafkaNode("kafka-" + brokerId, brokerId, true, controllerPort);
    }

    boolean isController() {
        return id == CONTROLLER;
    }

    /** Returns the value of {@code process.roles}. */
    String roles() {
        if (!isController()) {
            return "broker";
        }
        return isBroker ? "broker,controller" : "controller";
    }
}
