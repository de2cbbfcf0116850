package io.effectivelyonce.sink.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The steps of a run. Their text is kept only on request, because most runs are never looked at. */
public final class History {
    private final SimulatedScheduler scheduler;
    private final boolean keepsText;
    private final List<String> lines = new ArrayList<>();
    private int steps;

    /** How often each thing has happened, in all runs that share the map. */
    private final Map<String, Long> seen;

    public History(SimulatedScheduler scheduler, boolean keepsText, Map<String, Long> seen) {
        this.scheduler = scheduler;
        this.keepsText = keepsText;
        this.seen = seen;
    }

    /** A point at which a fault may come. */
    public void step() {
        steps++;
    }

    public int steps() {
        return steps;
    }

    public void note(String who, String what, Object detail) {
        seen.merge(what, 1L, Long::sum);
        if (keepsText) {
            lines.add(String.format(Locale.ROOT, "%9.3f  %-12s %s %s", scheduler.now() / 1e9, who, what, detail)
                    .stripTrailing());
        }
    }

    public List<String> lines() {
        return lines;
    }
}
