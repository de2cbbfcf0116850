package io.effectivelyonce.sink.selector;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * What a template takes from a record: a selector, {@code name} as short for {@code value.name}, {@code topic.table} for what follows the
 * last dot of the topic, or {@code timestamp.} and a pattern of {@link DateTimeFormatter}. After it may come {@code ?} if there may be no
 * value, or a space, {@code ??} and a default.
 */
public final class Placeholder implements RecordTemplate.Part {
    private static final String TIME = "timestamp.";
    private static final String TABLE = "topic.table";

    private final String name;
    private final boolean optional;
    private final Optional<String> defaultText;
    private final Optional<DateTimeFormatter> time;
    private final Selector selector;

    private Placeholder(String name, boolean optional, Optional<String> defaultText) {
        this.name = name;
        this.optional = optional;
        this.defaultText = defaultText;
        this.time = name.startsWith(TIME) ? Optional.of(time(name.substring(TIME.length()))) : Optional.empty();
        this.selector = Selector.parse(time.isPresent() || name.equals(TABLE) ? firstWord() : fullName());
    }

    /**
     * Parses the text between the braces.
     *
     * @throws IllegalArgumentException if it isn't a placeholder
     */
    public static Placeholder parse(String text) {
        int marks = text.indexOf(" ??", text.lastIndexOf('`'));
        // without a space before them, or at the end, the marks belong to a field's name
        if (marks >= 0 && marks + 3 < text.length()) {
            return new Placeholder(
                    text.substring(0, marks).strip(),
                    false,
                    Optional.of(text.substring(marks + 3).strip()));
        }
        boolean optional = text.endsWith("?");
        return new Placeholder(optional ? text.substring(0, text.length() - 1) : text, optional, Optional.empty());
    }

    /**
     * Reads {@code YYYY} as the calendar year, as Logstash does in {@code YYYY.MM.dd}. In Java it is the week-based year, which is already
     * the next one on some of the last days of a year.
     */
    private static DateTimeFormatter time(String pattern) {
        String calendarYear = pattern.contains("w") ? pattern : pattern.replace('Y', 'y');
        return DateTimeFormatter.ofPattern(calendarYear, Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    private String firstWord() {
        return name.split("\\.", 2)[0];
    }

    private String fullName() {
        return isShort() ? "value." + name : name;
    }

    /** The name as it was written, without question marks and default. */
    public String name() {
        return name;
    }

    /** Whether the name lacks a root, and so means a field of the value. */
    public boolean isShort() {
        return SelectorRoot.of(firstWord())
                .filter(root -> root != SelectorRoot.ITEM)
                .isEmpty();
    }

    public Selector selector() {
        return selector;
    }

    /** Whether it is left out if the record has no value for it. */
    public boolean isOptional() {
        return optional;
    }

    /** Whether a record that lacks it is invalid. */
    public boolean isRequired() {
        return !optional && defaultText.isEmpty();
    }

    /** The pattern, if it stands for the record's timestamp as text. */
    public Optional<DateTimeFormatter> timeFormat() {
        return time;
    }

    /** The text for all records of a topic; empty if it doesn't stand for the topic or a part of it. */
    public Optional<String> ofTopic(String topic) {
        if (selector.root() != SelectorRoot.TOPIC) {
            return Optional.empty();
        }
        return Optional.of(name.equals(TABLE) ? topic.substring(topic.lastIndexOf('.') + 1) : topic);
    }

    /** The value in a record, which may be null or missing. */
    public SelectedValue select(SinkRecord record) {
        if (time.isPresent() && record.timestamp() != null) {
            return SelectedValue.ofText(time.get().format(Instant.ofEpochMilli(record.timestamp())));
        }
        return ofTopic(record.topic()).map(SelectedValue::ofText).orElseGet(() -> orDefault(selector.select(record)));
    }

    /** The default in place of a value that is null or missing. */
    public SelectedValue orDefault(SelectedValue found) {
        return found.hasValue() ? found : defaultText.map(SelectedValue::ofText).orElse(found);
    }

    /** As it is written in a template, without the default, which may be a part of a secret option. */
    @Override
    public String toString() {
        return "${" + fullName() + (optional ? "?" : "") + "}";
    }
}
