package io.effectivelyonce.endtoend.chaos;

import io.effectivelyonce.endtoend.fault.Fault;
import io.effectivelyonce.endtoend.fault.records.RepublishApplied;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The faults of a run in their order, determined by the seed. Every kind occurs once before any occurs again. */
final class Schedule {
    private static final int MAX_PAUSE_MS = 2_000;
    /** The number of events that the last fault publishes again. It is large enough that some are about paid orders. */
    private static final int LAST = 50;

    private static final int ROUNDS_TO_SEARCH = 100;

    private final Random random;
    private List<FaultCatalog.Kind> round = List.of();
    private int next;

    Schedule(long seed) {
        random = new Random(seed);
    }

    /** A fault, and the pause before it. */
    record Step(Duration pause, Fault fault) {}

    /** The fault that ends every schedule. It makes sure that the control writes rows twice. */
    static Fault last(long seed) {
        return new RepublishApplied(LAST, seed);
    }

    /** The next steps of the schedule. */
    List<Step> steps(int faults) {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < faults; i++) {
            steps.add(next());
        }
        return steps;
    }

    /** The next steps with faults of these kinds, which take turns. */
    List<Step> steps(int faults, List<String> kinds) {
        return IntStream.range(0, faults)
                .mapToObj(i -> next(kinds.get(i % kinds.size())))
                .toList();
    }

    /**
     * The next step with a fault of this kind. Unlike a seed, a name still means the same fault when the catalog grows.
     */
    Step next(String kind) {
        // some kinds share an entry of the catalog, and come only in some rounds
        return steps(ROUNDS_TO_SEARCH * FaultCatalog.kinds().size()).stream()
                .filter(step -> step.fault().kind().equals(kind))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no fault of the kind: " + kind));
    }

    private Step next() {
        if (next == round.size()) {
            List<FaultCatalog.Kind> shuffled = new ArrayList<>(FaultCatalog.kinds());
            Collections.shuffle(shuffled, random);
            round = shuffled;
            next = 0;
        }
        Fault fault = round.get(next).draw(random);
        next++;
        return new Step(Duration.ofMillis(random.nextInt(MAX_PAUSE_MS)), fault);
    }
}
