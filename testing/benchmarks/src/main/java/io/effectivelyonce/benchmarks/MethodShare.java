package io.effectivelyonce.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingFile;

/**
 * Computes a method's share of a JVM's processor time, including the methods that it calls, from a flight recording.
 * The recorder samples some threads more often than others. So the samples only show how each thread divides its time,
 * and the thread's CPU load shows how much time it takes. The JVM must be allowed to use all processors of the machine:
 * otherwise the recorder relates the two loads to different numbers of processors, and the share is too high.
 */
public final class MethodShare {
    private static final class Work {
        private int samples;
        private int ofMethod;
        private double load;
    }

    private final String method;
    private final Map<Long, Work> threads = new HashMap<>();
    private double load;

    private MethodShare(String method) {
        this.method = method;
    }

    /**
     * Reads a recording that has the CPU loads of the threads and of the JVM at the same intervals.
     *
     * @param since earlier events are left out
     * @param method the method with its class
     * @return the share; 1 would be all processor time, including that of the JIT compiler and the garbage collector
     */
    public static double of(Path recording, Instant since, String method) throws IOException {
        MethodShare share = new MethodShare(method);
        try (RecordingFile file = new RecordingFile(recording)) {
            while (file.hasMoreEvents()) {
                RecordedEvent event = file.readEvent();
                if (event.getStartTime().isAfter(since)) {
                    share.add(event);
                }
            }
        }
        return share.threads.values().stream()
                        .filter(thread -> thread.ofMethod > 0)
                        .mapToDouble(thread -> thread.load * thread.ofMethod / thread.samples)
                        .sum()
                / share.load;
    }

    private void add(RecordedEvent event) {
        switch (event.getEventType().getName()) {
            case "jdk.CPULoad" -> load += event.getFloat("jvmUser") + event.getFloat("jvmSystem");
            case "jdk.ThreadCPULoad" -> of(event.getThread()).load += event.getFloat("user") + event.getFloat("system");
            case "jdk.ExecutionSample" -> {
                Work thread = of(event.getThread("sampledThread"));
                thread.samples++;
                thread.ofMethod += ExecutionSamples.methods(event).contains(method) ? 1 : 0;
            }
            default -> {
                // not needed
            }
        }
    }

    private Work of(RecordedThread thread) {
        return threads.computeIfAbsent(thread.getJavaThreadId(), id -> new Work());
    }
}
