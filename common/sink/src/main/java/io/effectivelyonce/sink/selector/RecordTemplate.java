package io.effectivelyonce.sink.selector;

import io.effectivelyonce.sink.RecordException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Text with placeholders that are filled from each record, as in {@code orders-${value.region}-${timestamp.yyyy-MM}}. A placeholder is a
 * selector, {@code topic.table} (what follows the last dot of the topic), or {@code timestamp.} and a pattern of Java's
 * {@link DateTimeFormatter}.
 */
public final class RecordTemplate {
    private static final String TIME = "timestamp.";
    private static final String TABLE = "topic.table";

    /** Text, or a placeholder. */
    public sealed interface Part {}

    /** Text that is the same for all records. */
    public record Text(String text) implements Part {}

    /** A value from the record. */
    public record Place(Selector selector) implements Part {}

    /** What follows the last dot of the topic: Debezium names topics prefix.schema.table. */
    public record TableOfTopic() implements Part {
        public String of(String topic) {
            return topic.substring(topic.lastIndexOf('.') + 1);
        }
    }

    /** The record's timestamp, in UTC. */
    public record Time(DateTimeFormatter format) implements Part {
        public String of(long millis) {
            return format.format(Instant.ofEpochMilli(millis));
        }
    }

    private final String option;
    private final List<Part> parts;

    private RecordTemplate(String option, List<Part> parts) {
        this.option = option;
        this.parts = List.copyOf(parts);
    }

    /**
     * Parses a template.
     *
     * @param option the option that it comes from, for messages
     * @param roots what selectors may start with, such as value and key
     * @throws IllegalArgumentException if it can't be parsed
     */
    public static RecordTemplate parse(String option, String template, List<String> roots) {
        List<Part> parts = Placeholders.split(template, Text::new, text -> placeholder(text, roots));
        return new RecordTemplate(option, parts);
    }

    private static Part placeholder(String text, List<String> roots) {
        if (text.startsWith(TIME)) {
            return new Time(time(text.substring(TIME.length())));
        }
        if (text.equals(TABLE)) {
            return new TableOfTopic();
        }
        if (!roots.contains(text.split("\\.", 2)[0])) {
            throw new IllegalArgumentException("'${" + text + "}' must start with " + String.join(", ", roots)
                    + ", or be as in ${timestamp.yyyy-MM}");
        }
        return new Place(Selector.parse(text));
    }

    /**
     * Reads {@code YYYY} as the calendar year, as Logstash does in {@code YYYY.MM.dd}. In Java it is the week-based year, which is already
     * the next one on some of the last days of a year.
     */
    private static DateTimeFormatter time(String pattern) {
        String calendarYear = pattern.contains("w") ? pattern : pattern.replace('Y', 'y');
        return DateTimeFormatter.ofPattern(calendarYear, Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    public List<Part> parts() {
        return parts;
    }

    /**
     * The text for a record.
     *
     * @param encode applied to the values from the record, not to the text around them; for a URL, the percent-encoding
     * @throws RecordException if a value that a placeholder names is missing, or is neither text nor a whole number
     */
    public String fill(SinkRecord record, UnaryOperator<String> encode) {
        StringBuilder filled = new StringBuilder();
        for (Part part : parts) {
            filled.append(part instanceof Text text ? text.text() : encode.apply(valueOf(part, record)));
        }
        return filled.toString();
    }

    /** The text of one part for a record. */
    public String valueOf(Part part, SinkRecord record) {
        if (part instanceof Text text) {
            return text.text();
        }
        if (part instanceof TableOfTopic table) {
            return table.of(record.topic());
        }
        if (part instanceof Place place) {
            SelectedValue found = place.selector().select(record);
            if (!found.hasValue()) {
                throw new RecordException(place.selector() + ", which " + option + " needs, is missing or null");
            }
            return IdText.of(place.selector(), found);
        }
        if (record.timestamp() == null) {
            throw new RecordException("the record has no timestamp, which " + option + " needs");
        }
        return ((Time) part).of(record.timestamp());
    }
}
