package io.effectivelyonce.sink.testing;

import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.MDC;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;

/**
 * Captures the log as a worker writes it, with the context of the thread before each line. The tests' logger has no
 * contexts.
 */
final class ContextLogCapture extends NOPMDCAdapter implements AutoCloseable {
    private static final ThreadLocal<Map<String, String>> CONTEXT = new ThreadLocal<>();

    private final PrintStream logBefore = System.err;
    private final MDCAdapter adapterBefore = MDC.getMDCAdapter();
    private final List<String> lines = new CopyOnWriteArrayList<>();

    /** Gives the calling thread a context, as a worker does before it starts a task. */
    ContextLogCapture(String context) throws ReflectiveOperationException {
        use(this);
        CONTEXT.set(Map.of("connector.context", context));
        System.setErr(new PrintStream(logBefore, true, StandardCharsets.UTF_8) {
            @Override
            public void println(String line) {
                lines.add(CONTEXT.get() + " " + line);
            }
        });
    }

    private static void use(MDCAdapter adapter) throws ReflectiveOperationException {
        Field field = MDC.class.getDeclaredField("MDC_ADAPTER");
        field.setAccessible(true);
        field.set(null, adapter);
    }

    List<String> linesWith(String text) {
        return lines.stream().filter(line -> line.contains(text)).toList();
    }

    @Override
    public Map<String, String> getCopyOfContextMap() {
        return CONTEXT.get();
    }

    @Override
    public void setContextMap(Map<String, String> context) {
        CONTEXT.set(context);
    }

    @Override
    public void close() throws ReflectiveOperationException {
        System.setErr(logBefore);
        CONTEXT.remove();
        use(adapterBefore);
    }
}
