package io.effectivelyonce.endtoend;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The exit code of a program, and its output. */
public record ProgramOutput(int code, String text) {

    /** Runs a program and waits for its end. */
    public static ProgramOutput of(ProcessBuilder program, Duration atMost) throws IOException, InterruptedException {
        Path out = Files.createTempFile("output", ".txt"); // a full pipe would block the program
        try {
            Process process = program.redirectErrorStream(true)
                    .redirectOutput(out.toFile())
                    .start();
            boolean ended = process.waitFor(atMost.toMillis(), TimeUnit.MILLISECONDS);
            if (!ended) {
                process.destroyForcibly().waitFor();
            }
            String text = Files.readString(out, StandardCharsets.UTF_8);
            if (!ended) {
                throw new IOException(
                        program.command().get(0) + " did not end within " + atMost.toSeconds() + " s: " + text);
            }
            return new ProgramOutput(process.exitValue(), text);
        } finally {
            Files.delete(out);
        }
    }
}
