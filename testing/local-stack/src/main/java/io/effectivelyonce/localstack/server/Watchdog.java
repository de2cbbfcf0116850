package io.effectivelyonce.localstack.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A small shell process that outlives this JVM by a moment. It reads from a pipe to which only this JVM writes. When
 * this JVM ends, for whatever reason, the pipe closes and the shell kills the processes that it watches.
 */
final class Watchdog {
    private final Map<Long, String> watched = new LinkedHashMap<>();
    private Process shell;

    /** Has the process and its children killed if this JVM ends before {@link #forget} is called. */
    synchronized void watch(long pid) throws IOException {
        String started = ProcessTree.Stat.of(pid)
                .orElseThrow(() -> new IOException("Process " + pid + " no longer exists"))
                .started();
        watched.put(pid, started);
        if (shell == null || !shell.isAlive()) {
            shell = start();
            for (Map.Entry<Long, String> each : watched.entrySet()) {
                tell("watch " + each.getKey() + " " + each.getValue());
            }
        } else {
            tell("watch " + pid + " " + started);
        }
    }

    synchronized void forget(long pid) {
        watched.remove(pid);
        try {
            tell("forget " + pid);
        } catch (IOException e) {
            // the shell has been killed; it is started again for the next process to watch
            shell.destroyForcibly();
        }
    }

    private void tell(String line) throws IOException {
        OutputStream out = shell.getOutputStream();
        out.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    private static Process start() throws IOException {
        try (InputStream script = Watchdog.class.getResourceAsStream("watchdog.sh")) {
            String text = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            // in its own session, because Ctrl-C in a terminal is sent to the whole process group of this JVM
            return new ProcessBuilder("setsid", "sh", "-c", text, "local-stack-watchdog")
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        }
    }
}
