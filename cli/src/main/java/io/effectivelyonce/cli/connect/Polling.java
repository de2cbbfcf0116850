package io.effectivelyonce.cli.connect;

import io.effectivelyonce.cli.output.CommandException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Polls a query until it returns a result or a timeout expires. */
public final class Polling {
    public static final Duration PAUSE = Duration.ofMillis(200);

    private Polling() {}

    public static <T> Optional<T> until(Duration atMost, Supplier<Optional<T>> query) {
        Instant end = Instant.now().plus(atMost);
        Optional<T> result = query.get();
        while (result.isEmpty() && Instant.now().isBefore(end)) {
            pause(PAUSE);
            result = query.get();
        }
        return result;
    }

    public static void pause(Duration time) {
        try {
            TimeUnit.MILLISECONDS.sleep(time.toMillis());
        } catch (InterruptedException e) {
            throw CommandException.interrupted();
        }
    }
}
