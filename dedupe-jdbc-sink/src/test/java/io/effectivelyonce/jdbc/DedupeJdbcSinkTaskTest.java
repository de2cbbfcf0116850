package io.effectivelyonce.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.sink.testing.FakeSinkTaskContext;
import io.effectivelyonce.sink.testing.ReadCommitted;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DedupeJdbcSinkTaskTest {

    /** The task calls these methods of its context while it starts, and the last of them when its writer runs. */
    @ParameterizedTest
    @CsvSource({"pluginMetrics, 0", "errantRecordReporter, 0", "timeout, 1"})
    void leavesNoWriterAfterFailedStart(String failingMethod, int writersAtFailure) {
        String name = "fails-in-" + failingMethod;
        Map<String, String> config = Map.of(
                "name",
                name,
                "dedupe.consumer",
                name,
                "connection.url",
                "jdbc:postgresql://localhost/none",
                "errors.tolerance",
                "all",
                "errors.deadletterqueue.context.headers.enable",
                "true",
                "errors.deadletterqueue.topic.name",
                "dead",
                "preserve.key.order",
                "false",
                "statements",
                "one",
                "statements.one.sql",
                "INSERT INTO t VALUES (:event.id)");
        DedupeJdbcSinkTask task = new DedupeJdbcSinkTask();
        task.initialize(failingIn(failingMethod, new FakeSinkTaskContext(config)));

        assertThatThrownBy(() -> task.start(ReadCommitted.addedTo(config))).hasMessage("the worker is out of memory");
        assertThat(threadsOf(name)).hasSize(writersAtFailure);
        task.stop();

        assertThat(threadsOf(name)).isEmpty();
    }

    private static SinkTaskContext failingIn(String failingMethod, SinkTaskContext working) {
        return (SinkTaskContext) Proxy.newProxyInstance(
                SinkTaskContext.class.getClassLoader(),
                new Class<?>[] {SinkTaskContext.class},
                (context, method, arguments) -> {
                    if (method.getName().equals(failingMethod)) {
                        throw new OutOfMemoryError("the worker is out of memory");
                    }
                    return method.invoke(working, arguments);
                });
    }

    private static List<Thread> threadsOf(String task) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains(task))
                .toList();
    }
}
