package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.sink.Outcome;
import java.util.Optional;

/**
 * What a change does in a transaction of its own.
 *
 * @param expected the state of the row for which the plan holds; empty if it holds for any
 * @param write empty if nothing is written to the table
 */
public record PlannedRow(EncodedChange row, Optional<RowState> expected, Optional<RowWrite> write, Outcome outcome) {}
