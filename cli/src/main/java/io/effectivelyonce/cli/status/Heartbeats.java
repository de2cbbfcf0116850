package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.connect.DebeziumOptions;
import io.effectivelyonce.cli.connect.WorkerConfig;
import io.effectivelyonce.core.config.RawOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The heartbeats of a Debezium connector for PostgreSQL that move its offset even while the database is quiet.
 *
 * @param period the time in which a healthy connector publishes a heartbeat and commits its offset
 */
record Heartbeats(String topic, Duration period) {
    private static final Duration MARGIN = Duration.ofSeconds(30);

    /** Only a transactional message has a commit time, and it reaches Debezium whatever the publication contains. */
    private static final String QUERY =
            "(?is)select\\s+(\\*\\s+from\\s+)?pg_logical_emit_message\\s*\\(\\s*true\\b.*\\)[;\\s]*";

    private static final String MODES_THAT_STREAM = "initial|always|when_needed|no_data|never";

    /** Any other transform might drop the heartbeats, and Connect commits no offset for a dropped record. */
    private static final String HARMLESS_TRANSFORMS =
            "io\\.(effectivelyonce|debezium)\\..*(Router|ExtractNewRecordState)"
                    + "|org\\.apache\\.kafka\\.connect\\.transforms\\.(?!Filter).*";

    /** Returns empty unless the options show that the offset must move. */
    static Optional<Heartbeats> of(Map<String, String> options, WorkerConfig worker) {
        long interval = millis(options, "heartbeat.interval.ms");
        boolean moveOffset = interval > 0
                && RawOptions.text(options, "plugin.name").equalsIgnoreCase("pgoutput")
                && RawOptions.text(options, "heartbeat.action.query").matches(QUERY)
                && new DebeziumOptions(options).snapshotMode().matches(MODES_THAT_STREAM)
                && RawOptions.list(options, "transforms").stream()
                        .map(name -> RawOptions.text(options, "transforms." + name + ".type"))
                        .allMatch(type -> type.matches(HARMLESS_TRANSFORMS));
        if (!moveOffset) {
            return Optional.empty();
        }
        long commit = Math.max(worker.commitInterval().toMillis(), millis(options, "transaction.boundary.interval.ms"));
        Duration period = MARGIN.plusMillis(interval + millis(options, "poll.interval.ms") + commit);
        return Optional.of(new Heartbeats(new DebeziumOptions(options).heartbeatTopic(), period));
    }

    /** A heartbeat's offset has the commit time of the heartbeat before it, so it can be two periods old. */
    Duration maxOffsetAge() {
        return period.multipliedBy(2);
    }

    private static long millis(Map<String, String> options, String option) {
        String text = RawOptions.text(options, option);
        return text.matches("\\+?\\d{1,15}") ? Long.parseLong(text) : 0;
    }
}
