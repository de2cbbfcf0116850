package io.effectivelyonce.endtoend.fault;

import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** Random parameters of faults. */
public final class RandomParameters {
    private RandomParameters() {}

    public static Duration seconds(Random random, double least, double most) {
        return Duration.ofMillis((long) (1000 * (least + random.nextDouble() * (most - least))));
    }

    /** Long enough to have an effect, but too short for some of the timeouts. */
    public static Duration moment(Random random) {
        return seconds(random, 0, 2.5);
    }

    public static int worker(Random random) {
        return random.nextInt(Environment.WORKERS);
    }

    public static int partition(Random random) {
        return random.nextInt(Environment.PARTITIONS);
    }

    public static Connector sink(Random random) {
        List<Connector> sinks = Connector.eventSinks();
        return sinks.get(random.nextInt(sinks.size()));
    }

    public static String text(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }
}
