package io.effectivelyonce.debezium;

import io.debezium.connector.postgresql.PostgresOffsetContext;
import io.debezium.pipeline.ChangeEventSourceCoordinator;
import io.debezium.pipeline.source.spi.StreamingChangeEventSource;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Keeps Debezium from confirming an offset from the previous server to the replication slot. On each commit and on
 * shutdown, a task rereads the stored offset and confirms it. If the task has published nothing since a failover, that
 * would move the slot past unpublished changes, and the next start would lose them.
 *
 * <p>The filter assumes that Connect stores at most one more offset of the earlier connection. Without exactly-once
 * support, a Kafka outage at that moment could violate this assumption.
 */
final class OffsetCommitFilter implements InvocationHandler {
    /**
     * One position is that of the stored offset. The other can come from records that the task published before it lost
     * its connection, because a worker without exactly-once support stores their offset only at its next commit.
     */
    private static final int EARLIER_POSITIONS = 2;

    private final Object source;
    private final Set<Object> ignoredPositions = new HashSet<>();

    OffsetCommitFilter(Object source, Map<String, ?> storedOffset) {
        this.source = source;
        ignoredPositions.add(position(storedOffset));
    }

    /** Puts a filter between the coordinator and its streaming source. Debezium has no extension for that. */
    static void install(Object coordinator, Map<String, ?> storedOffset) throws ReflectiveOperationException {
        Field field = ChangeEventSourceCoordinator.class.getDeclaredField("streamingSource");
        field.setAccessible(true);
        Object source = field.get(coordinator);
        if (source == null) {
            throw new ReflectiveOperationException("Debezium has not created its streaming source");
        }
        // The lookup fails if the method has changed, so that no offset gets past the filter unnoticed.
        Class<?> type = StreamingChangeEventSource.class
                .getMethod("commitOffset", Map.class, Map.class)
                .getDeclaringClass();
        InvocationHandler filter = new OffsetCommitFilter(source, storedOffset);
        field.set(coordinator, Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, filter));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("commitOffset") && ignores((Map<?, ?>) arguments[1])) {
            return null;
        }
        try {
            return method.invoke(source, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    synchronized boolean ignores(Map<?, ?> offset) {
        if (ignoredPositions.size() < EARLIER_POSITIONS) {
            ignoredPositions.add(position(offset));
        }
        return ignoredPositions.contains(position(offset));
    }

    /** Returns null for the offset of a snapshot, which Debezium doesn't confirm anyway. */
    private static Object position(Map<?, ?> offset) {
        return offset.get(PostgresOffsetContext.LAST_COMMIT_LSN_KEY);
    }
}
