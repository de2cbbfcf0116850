package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;

class MemorySessionTest extends SessionContract {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(Long.getLong("seed", 22));
    private final History history = new History(scheduler, true, new HashMap<>());
    private final MemoryDatabase database = new MemoryDatabase(scheduler, history, new MemoryDatabase.Observer() {});
    private final MemoryTable table = new MemoryTable(scheduler, database, n -> {});

    @RegisterExtension
    final InvocationInterceptor onTheVirtualClock = new InvocationInterceptor() {
        @Override
        public void interceptTestMethod(
                Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            scheduler.run(() -> {
                Assertions.assertDoesNotThrow(test::proceed);
                closeSessions();
            });
        }

        @Override
        public void interceptTestTemplateMethod(
                Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context) {
            interceptTestMethod(test, method, context);
        }
    };

    @Override
    protected Map<String, String> connection() {
        return Map.of();
    }

    @Override
    protected WriteSession open(JdbcSinkConfig config) {
        database.rows().put(MemorySession.CUTOFF, Run.FIRST_CUTOFF);
        return new MemorySession(database.connect("session", new SimulatedScheduler.Jvm()), table, scheduler, config);
    }

    @Override
    protected int n(int id) {
        return database.get(new MemoryTable.Row(id)) instanceof Integer n ? n : 0;
    }

    @Override
    protected Scheduler scheduler() {
        return scheduler;
    }

    @Override
    protected void awaitBlocked() {
        Assertions.assertTrue(scheduler.await(
                () -> history.lines().stream().anyMatch(line -> line.contains("waits for a lock")),
                MemoryDatabase.SECOND));
    }
}
