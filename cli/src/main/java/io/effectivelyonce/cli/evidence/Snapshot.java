package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.SinkOffsets;
import java.util.Map;
import java.util.Optional;

/**
 * What Connect and Kafka say about a sink. It is read before the target is asked: whatever lies below these offsets has its claim or its
 * dead letter by then.
 *
 * @param consumer the name under which the sink's table records events
 * @param rejections by {@link DeadLetter#identity}
 * @param failures why tasks have stopped at records
 * @param failedBeforeTheSink whether a converter or a transform has stopped a task, in which case Connect names no record
 */
record Snapshot(
        SinkOffsets offsets,
        Decisions decisions,
        Map<String, Rejection> rejections,
        Optional<String> consumer,
        Map<RecordPosition, String> failures,
        boolean failedBeforeTheSink,
        boolean toleratesErrors) {}
