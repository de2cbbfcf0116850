package io.effectivelyonce.cli.repair;

import io.effectivelyonce.cli.output.ReportTable;
import java.util.function.Supplier;

/** Reads the evidence for a repair, and changes nothing. A dry run and an execution call it in the same way. */
public interface Planner {
    /**
     * Returns the plan. It throws only if the flags are wrong or the evidence can't be read.
     *
     * @param events opens a table for the rows of dead letters, which may be too many to keep in the plan
     */
    Plan plan(Supplier<ReportTable> events);
}
