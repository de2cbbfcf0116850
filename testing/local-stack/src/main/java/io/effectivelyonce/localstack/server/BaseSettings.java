package io.effectivelyonce.localstack.server;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Settings of a server that a caller may change before it starts. */
public abstract class BaseSettings<S extends BaseSettings<S>> {
    /**
     * Options for servers that run only for minutes: the JVM's optimizing compiler would pay off too late, large pages
     * make memory cheaper, and loading classes shouldn't cause full collections.
     */
    private static final List<String> SHORT_LIVED = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+IgnoreUnrecognizedVMOptions", // only the JVM for Linux knows the next option
            "-XX:+UseTransparentHugePages",
            "-XX:MetaspaceSize=256m");

    /** Saves time at the start of servers that load none of the plugins' classes. */
    public static final String NO_VERIFICATION = "-XX:-BytecodeVerificationRemote";

    private final Map<String, String> settings = new LinkedHashMap<>();
    private List<String> jvm;

    protected BaseSettings(String... own) {
        this.jvm = Stream.concat(Stream.of(own), SHORT_LIVED.stream()).toList();
    }

    protected abstract S self();

    /**
     * Sets one of the server's own settings and overrides the stack's default. The stack always sets addresses and
     * folders.
     */
    public S set(String name, Object value) {
        settings.put(name, value.toString());
        return self();
    }

    /**
     * Replaces the server's JVM options. The defaults are chosen for a fast start and not for throughput, so benchmarks
     * need others.
     */
    public S jvm(String... options) {
        jvm = List.of(options);
        return self();
    }

    /** Adds JVM options. */
    public S andJvm(String... options) {
        jvm = Stream.concat(jvm.stream(), Stream.of(options)).toList();
        return self();
    }

    public final Map<String, String> settings() {
        return Collections.unmodifiableMap(settings);
    }

    public final List<String> jvm() {
        return new ArrayList<>(jvm);
    }
}
