package io.effectivelyonce.jdbc.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The steps of a life. Their text is kept only on request, because most lives are never looked at. */
final class History {
    private final SimulatedScheduler scheduler;
    private final boolean keepsText;
    private final List<String> lines = new ArrayList<>();
    private int steps;

    /** How often each thing has happened, in all lives that share the map. */
    private final Map<String, Long> seen;

    History(SimulatedScheduler scheduler, boolean keepsText, Map<String, Long> seen) {
        this.scheduler = scheduler;
        this.keepsText = keepsText;
        this.seen = seen;
    }

    /** A point at which a fault may come. */
    void step() {
        steps++;
    }

    int steps() {
        return steps;
    }

    void note(String who, String what, Object detail) {
        seen.merge(what, 1L, Long::sum);
        if (keepsText) {
            lines.add(String.format(Locale.ROOT, "%9.3f  %-12s %s %s", scheduler.now() / 1e9, who, what, detail)
                    .stripTrailing());
        }
    }

    List<String> lines() {
        return lines;
    }
}
