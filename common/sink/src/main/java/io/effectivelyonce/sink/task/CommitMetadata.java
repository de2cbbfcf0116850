package io.effectivelyonce.sink.task;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.metrics.WaitCause;
import io.effectivelyonce.core.metrics.WaitOrigin;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The status that a task writes into the metadata of a committed offset, such as {@code eo1 WAITING LOCK 1798178400
 * 1798178460}. It can be read from anywhere, even while the sink's server is down. It never contains record data.
 *
 * <p>The words are the format, the state, the cause, and the two times in seconds since 1970. The details follow. The
 * CLI of any release may read the text, so its words must not change.
 *
 * @param cause why the task waits, if it does
 * @param since when the task began to wait, or its start time if it isn't waiting
 * @param written when the metadata was written, rounded down to minutes, because Connect commits whenever the text
 *     changes
 * @param reading the details about this partition, as in {@code rate=12.50 lost=17-20}
 * @param origin the server that the task waits for and its response, as in {@code origin=SERVICE:401}
 */
public record CommitMetadata(
        State state, WaitCause cause, Instant since, Instant written, Reading reading, Optional<WaitOrigin> origin) {
    static final String OPTION = "offset.notes";
    private static final String FORMAT = "eo1";
    private static final Pattern ORIGIN = Pattern.compile(" origin=(SERVICE|DATABASE|CREDENTIAL_SOURCE):(\\w*)");

    /**
     * The state of the task. A partition without pending records gets metadata only if there is a {@link Reading} for
     * it, or if the task has filtered or rejected all of its records.
     */
    public enum State {
        WORKING,
        WAITING,
        ALL_FILTERED,
        ALL_REJECTED
    }

    /**
     * A range of offsets that Kafka removed before the task read them. {@code from} is inclusive, and {@code until} is
     * exclusive.
     */
    public record Gap(long from, long until) {
        public long size() {
            return until - from;
        }
    }

    /**
     * The details about one partition.
     *
     * @param rate the number of offsets that the task commits in a second; 0 if none
     * @param consumerPosition an offset such that only transaction markers and aborted records lie between the
     *     committed offset and it; 0 if that isn't known
     * @param lost the largest gaps since the task started
     */
    public record Reading(double rate, long consumerPosition, List<Gap> lost) {
        static final Reading NONE = new Reading(0, 0, List.of());

        private static final Pattern WORD = Pattern.compile(" (rate|passed|lost)=([\\d.]+)(?:-(\\d+))?");

        private static Reading parse(String metadata) {
            double rate = 0;
            long consumerPosition = 0;
            List<Gap> lost = new ArrayList<>();
            for (Matcher word = WORD.matcher(metadata); word.find(); ) {
                switch (word.group(1)) {
                    case "rate" -> rate = Double.parseDouble(word.group(2));
                    case "passed" -> consumerPosition = Long.parseLong(word.group(2));
                    default -> lost.add(new Gap(Long.parseLong(word.group(2)), Long.parseLong(word.group(3))));
                }
            }
            return new Reading(rate, consumerPosition, List.copyOf(lost));
        }

        private String text() {
            return (rate > 0 ? String.format(Locale.ROOT, " rate=%.2f", rate) : "")
                    + (consumerPosition > 0 ? " passed=" + consumerPosition : "")
                    + lost.stream()
                            .map(gap -> " lost=" + gap.from() + "-" + gap.until())
                            .collect(Collectors.joining());
        }
    }

    static void define(OptionGroup group) {
        group.enabledFlag(
                OPTION,
                ConfigDef.Importance.LOW,
                "Whether tasks store their status in the metadata of committed offsets. The CLI's status command uses"
                        + " it to report why a task is waiting and which records expired unread.");
    }

    /** Parses the metadata of a committed offset. Returns empty if the metadata has another format. */
    public static Optional<CommitMetadata> parse(String metadata) {
        String[] words = metadata.split(" ", -1);
        if (words.length < 5 || !words[0].equals(FORMAT)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new CommitMetadata(
                    State.valueOf(words[1]),
                    WaitCause.valueOf(words[2]),
                    Instant.ofEpochSecond(Long.parseLong(words[3])),
                    Instant.ofEpochSecond(Long.parseLong(words[4])),
                    Reading.parse(metadata),
                    ORIGIN.matcher(metadata)
                            .results()
                            .findFirst()
                            .map(word -> new WaitOrigin(WaitOrigin.Server.valueOf(word.group(1)), word.group(2)))));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    String text() {
        return FORMAT + " " + state + " " + cause + " " + since.getEpochSecond() + " " + written.getEpochSecond()
                + reading.text()
                + origin.map(known -> " origin=" + known.server() + ":" + known.code())
                        .orElse("");
    }
}
