package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** Asks a server again until it has an answer. */
public final class Polling {
    public static final Duration PAUSE = Duration.ofMillis(200);

    private Polling() {}

    public static <T> Optional<T> until(Duration atMost, Supplier<Optional<T>> question) {
        Instant end = Instant.now().plus(atMost);
        Optional<T> answer = question.get();
        while (answer.isEmpty() && Instant.now().isBefore(end)) {
            pause(PAUSE);
            answer = question.get();
        }
        return answer;
    }

    public static void pause(Duration time) {
        try {
            if (time.toMillis() > 0) {
                Thread.sleep(time.toMillis());
            }
        } catch (InterruptedException e) {
            throw CommandException.interrupted();
        }
    }
}
