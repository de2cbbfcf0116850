package io.effectivelyonce.sink.truncate;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.RecordException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Fails a sink's task on the truncate of a replicated table, until the user has listed that truncate in the
 * configuration. The sink never empties the replica itself, because an accidental truncate would then destroy the
 * replica too. The lists are part of the configuration, so they also apply in a replay.
 */
public final class Truncates {
    public static final Truncates NONE_LISTED = new Truncates(List.of(), List.of());

    public static final String FOLLOWED = "truncates.followed";
    public static final String IGNORED = "truncates.ignored";

    /** Where a record is. The timestamp keeps an entry from applying to a new topic that reuses the offsets. */
    private record Position(String topic, int partition, long offset, long timestamp) {
        private static final String FORM = "TOPIC:PARTITION:OFFSET:TIMESTAMP";
        private static final Pattern TEXT = Pattern.compile("([\\w.-]+):(\\d{1,9}):(\\d{1,18}):(\\d{1,18})");

        static Position of(SinkRecord record) {
            return new Position(
                    record.originalTopic(),
                    record.originalKafkaPartition(),
                    record.originalKafkaOffset(),
                    Objects.requireNonNullElse(record.timestamp(), 0L));
        }

        static Position parse(String option, String text) {
            Matcher parts = TEXT.matcher(text);
            if (!parts.matches()) {
                throw new ConfigException(option, text, "must be " + FORM + ", as printed by the failed task");
            }
            return new Position(
                    parts.group(1),
                    Integer.parseInt(parts.group(2)),
                    Long.parseLong(parts.group(3)),
                    Long.parseLong(parts.group(4)));
        }

        boolean isUpTo(Position last) {
            return topic.equals(last.topic)
                    && partition == last.partition
                    && offset <= last.offset
                    && timestamp <= last.timestamp;
        }

        String text() {
            return topic + ":" + partition + ":" + offset + ":" + timestamp;
        }
    }

    private final List<Position> followed;
    private final List<Position> ignored;

    private Truncates(List<Position> followed, List<Position> ignored) {
        this.followed = followed;
        this.ignored = ignored;
    }

    public static void define(OptionGroup group) {
        ConfigDef.Validator positions = ConfigDef.LambdaValidator.with(
                (option, list) -> parse(option, list == null ? List.of() : (List<?>) list),
                () -> "a list of " + Position.FORM);
        group.add(
                FOLLOWED,
                ConfigDef.Type.LIST,
                "",
                positions,
                ConfigDef.Importance.LOW,
                "Source truncates that you apply to the CDC replica yourself, as printed by the failed task. The sink"
                        + " skips them and all earlier records in their partitions.");
        group.add(
                IGNORED,
                ConfigDef.Type.LIST,
                "",
                positions,
                ConfigDef.Importance.LOW,
                "Source truncates to ignore. The CDC replica keeps its rows.");
    }

    public static Truncates of(OptionValues values) {
        return new Truncates(parse(FOLLOWED, values.getList(FOLLOWED)), parse(IGNORED, values.getList(IGNORED)));
    }

    private static List<Position> parse(String option, List<?> texts) {
        return texts.stream()
                .map(text -> Position.parse(option, text.toString()))
                .toList();
    }

    /**
     * Returns whether the sink skips a record, because it is a listed truncate or precedes a followed one.
     *
     * @throws RecordException if the record is any other truncate, at which the task fails
     */
    public boolean skips(SinkRecord record) {
        if (!followed.isEmpty() && followed.stream().anyMatch(Position.of(record)::isUpTo)) {
            return true;
        }
        if (!IsTruncate.matches(record)) {
            return false;
        }
        Position position = Position.of(record);
        if (ignored.contains(position)) {
            return true;
        }
        throw new RecordException(
                RecordException.Reaction.FAIL,
                "the source table was truncated, and the CDC replica still has its rows. Remove them, and add "
                        + position.text() + " to " + FOLLOWED + "; or keep them, and add it to " + IGNORED
                        + ". See docs/guides/change-data-capture.md#after-a-truncate");
    }
}
