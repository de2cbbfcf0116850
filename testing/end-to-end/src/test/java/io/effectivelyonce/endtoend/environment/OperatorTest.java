package io.effectivelyonce.endtoend.environment;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests which failures of tasks are caused by the broker instead of the plugins. */
class OperatorTest {
    @Test
    void aBrokerThatDoesNotAnswerConnectIsNotAFailureOfTheSink() {
        assertThat(Operator.isOfTheBroker("""
                        org.apache.kafka.common.errors.TimeoutException: Timeout of 60000ms expired before the position for partition \
                        outbox.event.order-0 could be determined
                        \tat org.apache.kafka.connect.runtime.WorkerSinkTask$HandleRebalance.onPartitionsAssigned(WorkerSinkTask.java:738)""")).isTrue();
    }

    @Test
    void ignoresTransactionAbortedByBroker() {
        assertThat(Operator.isOfTheBroker("""
                        org.apache.kafka.connect.errors.ConnectException: Unrecoverable exception from producer send callback
                        Caused by: org.apache.kafka.common.errors.InvalidProducerEpochException: Producer attempted to produce with an old epoch.""")).isTrue();
    }

    @Test
    void otherErrorsAreFailuresOfTheSink() {
        assertThat(Operator.isOfTheBroker("""
                        org.apache.kafka.connect.errors.ConnectException: Exiting WorkerSinkTask due to unrecoverable exception.
                        Caused by: org.apache.kafka.common.errors.TimeoutException: Topic dead-letters.business not present in metadata
                        \tat io.effectivelyonce.sink.DeadLetterReporter.settle(DeadLetterReporter.java:80)""")).isFalse();
        assertThat(Operator.isOfTheBroker(
                        "java.lang.UnsupportedOperationException\n\tat java.base/java.util.Map.remove"))
                .isFalse();
    }
}
