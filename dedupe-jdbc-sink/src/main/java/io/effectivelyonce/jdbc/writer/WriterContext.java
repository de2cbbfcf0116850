package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.offsets.JdbcOffsetStore;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.ResultQueue;
import io.effectivelyonce.sink.limit.InFlightLimit;
import java.util.Optional;

/**
 * What the writers of a task share.
 *
 * @param offsets the offsets stored in the database; empty if none are
 * @param limit the records of all open transactions; each writer has an equal share
 */
record WriterContext(
        JdbcSinkConfig config,
        Scheduler scheduler,
        ErrorTolerance tolerance,
        ResultQueue<JdbcEvent> results,
        Optional<JdbcOffsetStore<JdbcEvent>> offsets,
        InFlightLimit limit,
        WriterMetrics metrics) {}
