package io.effectivelyonce.sink.task;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.metrics.WaitCause;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;

/**
 * What a task says about itself in the metadata of a committed offset, such as {@code eo1 WAITING LOCK 1798178400 1798178460}. It can be
 * read from anywhere, also while the sink's server is down. It never contains anything of a record.
 *
 * @param since when the task began to wait, or else when it started
 * @param written rounded down to minutes, because Connect commits whenever the text changes
 */
public record TaskNote(State state, WaitCause cause, Instant since, Instant written) {
    static final String OPTION = "offset.notes";
    private static final String FORMAT = "eo1";

    /** A partition that has no pending records has no note, unless no record of the task has had an effect. */
    public enum State {
        WORKING,
        WAITING,
        ALL_FILTERED,
        ALL_REJECTED
    }

    static void define(OptionGroup group) {
        group.add(
                OPTION,
                ConfigDef.Type.BOOLEAN,
                true,
                null,
                ConfigDef.Importance.LOW,
                "Whether a task notes why it waits in the metadata of its committed offsets, in at most 64 bytes. The command"
                        + " effectively-once status reads these notes.");
    }

    /** Empty for metadata in another format. */
    public static Optional<TaskNote> parse(String metadata) {
        String[] words = metadata.split(" ", -1);
        if (words.length < 5 || !words[0].equals(FORMAT)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new TaskNote(
                    State.valueOf(words[1]),
                    WaitCause.valueOf(words[2]),
                    Instant.ofEpochSecond(Long.parseLong(words[3])),
                    Instant.ofEpochSecond(Long.parseLong(words[4]))));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    String text() {
        return FORMAT + " " + state + " " + cause + " " + since.getEpochSecond() + " " + written.getEpochSecond();
    }
}
