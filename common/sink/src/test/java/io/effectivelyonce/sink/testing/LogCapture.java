package io.effectivelyonce.sink.testing;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.simple.SimpleLogger;

/** Captures the log while it is open. */
public final class LogCapture implements AutoCloseable {
    private final PrintStream before = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final List<String> changedLoggers = new ArrayList<>();

    public LogCapture() {
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    /** The log of the work. */
    public static String during(Runnable work) {
        try (LogCapture log = new LogCapture()) {
            work.run();
            return log.text();
        }
    }

    /** Lets the logger with this name write at another level, until the capture is closed. */
    public LogCapture withLevel(String logger, Level level) {
        changedLoggers.add(logger);
        setLevel(logger, level);
        return this;
    }

    /** The tests' logger has no method that changes its level. */
    private static void setLevel(String logger, Level level) {
        try {
            Field field = SimpleLogger.class.getDeclaredField("currentLogLevel");
            field.setAccessible(true);
            field.set(LoggerFactory.getLogger(logger), level.toInt());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The level of the logger " + logger + " can't be set", e);
        }
    }

    /** The log so far. */
    public String text() {
        return log.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        changedLoggers.forEach(logger -> setLevel(logger, Level.INFO));
        System.setErr(before);
    }
}
