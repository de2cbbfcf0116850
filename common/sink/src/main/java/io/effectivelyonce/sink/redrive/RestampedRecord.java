package io.effectivelyonce.sink.redrive;

import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A dead letter whose timestamp may have been assigned by a dead letter queue (DLQ). That timestamp is later than the
 * record's own, so it would make an old version win, or put the event's claim on another day. Any code that decides or
 * writes something based on a record's timestamp must therefore call {@link #refuseIfRestamped} first.
 */
public final class RestampedRecord extends SinkRecord {
    /** The {@linkplain RecordException#reason reason code} of {@link #timestampError}. */
    public static final String REASON = "queue-timestamp";

    /** Dead letters keep these words in their messages, so later versions must still recognise them. */
    private static final String RESTAMPED_TEXT = "re-driven with a queue's timestamp";

    public RestampedRecord(SinkRecord record) {
        super(
                record.topic(),
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.kafkaOffset(),
                record.timestamp(),
                record.timestampType(),
                record.headers(),
                record.originalTopic(),
                record.originalKafkaPartition(),
                record.originalKafkaOffset());
    }

    /** Mentions the lost timestamp in a rejection, which can come before the sink has asked for the timestamp. */
    static RecordException mentionTimestampIn(RecordException error) {
        return error.reaction() == Reaction.REJECT ? error.withContext(RESTAMPED_TEXT) : error;
    }

    /**
     * Returns whether a dead letter can have the timestamp of an earlier DLQ, which Connect copies to the next one. A
     * sink that needs the timestamp fails its task on such a record, unless the record fails before that check.
     *
     * @param stages the stage of each failure, as in Connect's headers, the earliest first
     * @param messages the messages of those failures
     */
    public static boolean mayBeFromEarlierQueue(List<String> stages, List<String> messages) {
        return stages.stream().skip(1).anyMatch(stage -> !stage.equals("TASK_PUT"))
                || messages.stream().anyMatch(message -> message.contains(RESTAMPED_TEXT));
    }

    /**
     * Rejects a record of this class.
     *
     * @param use what needs the timestamp, as the subject of a sentence
     */
    public static void refuseIfRestamped(SinkRecord record, String use) {
        if (record instanceof RestampedRecord restamped) {
            throw restamped.timestampError(use);
        }
    }

    /** The error fails the task, because a rejection would only forward the dead letter to another DLQ. */
    public RecordException timestampError(String use) {
        String position = originalTopic() + ":" + originalKafkaPartition() + ":" + originalKafkaOffset();
        return new RecordException(
                        Reaction.FAIL,
                        use
                                + " needs the record's own timestamp, which a dead letter may have lost if one of its"
                                + " DLQs has message.timestamp.type=LogAppendTime, or if a converter or transform"
                                + " sent it to a second DLQ. Write the record from its topic instead: "
                                + PrintedCommand.of("reapply", "SINK").with("--record", position)
                                + ". For later dead letters, configure the DLQ with message.timestamp.type=CreateTime")
                .withReason(REASON);
    }

    /**
     * Returns the option of the first transform that copies the timestamp into a field or into the topic's name. The
     * transforms run before the sink gets a record, so only the configuration shows that, and only for Kafka's
     * transforms.
     */
    public static Optional<String> transformUsingTimestamp(Map<String, String> props) {
        return RawOptions.list(props, "transforms").stream()
                .map(name -> "transforms." + name)
                .filter(option -> {
                    String type = RawOptions.text(props, option + ".type").replaceFirst(".*\\.", "");
                    return type.equals("TimestampRouter")
                            || (type.startsWith("InsertField")
                                    && !RawOptions.text(props, option + ".timestamp.field")
                                            .isEmpty());
                })
                .findFirst();
    }
}
