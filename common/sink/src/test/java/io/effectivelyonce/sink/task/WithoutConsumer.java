package io.effectivelyonce.sink.task;

import org.apache.kafka.connect.sink.SinkTask;

/** For tests that hand a task records at any offset, without a topic that could deliver the earlier ones. */
public final class WithoutConsumer {
    private WithoutConsumer() {}

    public static void run(SinkTask task) {
        if (task instanceof AbstractSinkTask<?> ours) {
            ours.runWithoutConsumer();
        }
    }
}
