package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.core.config.ParsingValidator;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.IdText;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.RecordTemplate.Part;
import io.effectivelyonce.sink.selector.RecordTemplate.Text;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The format of a record's index name, which is text with {@code ${selectors}}. Only the topic is converted to lower
 * case. If another part makes the name illegal, the record is invalid, because converting that part could make two
 * names the same.
 */
public final class IndexNameFormat {
    static final ConfigDef.Validator VALIDATOR =
            ParsingValidator.of("an index name with ${selectors}", IndexNameFormat::parse);

    private static final int MAX_BYTES = 255;

    private static final String NOT_FIRST = "-_+";
    private static final String FORBIDDEN = "\\/*?\"<>| ,#:";

    private final RecordTemplate template;

    /** The name for the previous record. If the next record has the same name, it isn't checked again. */
    private Optional<String> previous = Optional.empty();

    private IndexNameFormat(RecordTemplate template) {
        this.template = template;
    }

    /**
     * Parses a format.
     *
     * @throws IllegalArgumentException if it can't be parsed, or never produces a legal name
     */
    static IndexNameFormat parse(String format) {
        IndexNameFormat name = new IndexNameFormat(RecordTemplate.parse(format));
        name.checkText();
        return name;
    }

    /** Checks the text as if each selector gave a single legal letter. */
    private void checkText() {
        if (template.parts().stream()
                .findFirst()
                .filter(part -> part instanceof Text text && text.text().startsWith("<"))
                .isPresent()) {
            throw new IllegalArgumentException("date math is not supported; write the record's timestamp as in"
                    + " my-index-${timestamp.yyyy.MM.dd}");
        }
        illegal(template.fill(IndexNameFormat::sample)).ifPresent(why -> {
            throw new IllegalArgumentException("the index name " + why);
        });
    }

    private static String sample(Placeholder placeholder) {
        SelectorRoot root = placeholder.selector().root();
        if (root == SelectorRoot.OFFSET
                || (root == SelectorRoot.TIMESTAMP && placeholder.timeFormat().isEmpty())) {
            throw new IllegalArgumentException(placeholder
                    + " would create an index for each record; specify a date format as in ${timestamp.yyyy-MM}");
        }
        return placeholder.timeFormat().map(time -> time.format(Instant.EPOCH)).orElse("x");
    }

    /** The index of a record. */
    public String of(SinkRecord record) {
        StringBuilder name = new StringBuilder();
        for (Part part : template.parts()) {
            if (!appendForTopic(part, record.topic(), name)) {
                name.append(valueOf((Placeholder) part, record));
            }
        }
        if (previous.isPresent() && previous.get().contentEquals(name)) {
            return previous.get();
        }
        String index = name.toString();
        illegal(index).ifPresent(why -> {
            throw new RecordException("the index name that " + DocumentOptions.INDEX + " produces for the record " + why
                    + "; change the format, or change the record's topic or field with a transform");
        });
        previous = Optional.of(index);
        return index;
    }

    private static String valueOf(Placeholder placeholder, SinkRecord record) {
        SelectedValue found = placeholder.select(record);
        if (!found.hasValue() && placeholder.isRequired()) {
            throw new RecordException(placeholder.selector() + ", which " + DocumentOptions.INDEX
                    + " needs, is missing or null" + placeholder.selector().hint(record));
        }
        return found.hasValue() ? IdText.of(placeholder.selector(), found) : "";
    }

    /** Appends a part that is the same for all records of a topic. Returns whether it is one. */
    private static boolean appendForTopic(Part part, String topic, StringBuilder name) {
        if (part instanceof Text text) {
            name.append(text.text());
            return true;
        }
        Optional<String> ofTopic = ((Placeholder) part).ofTopic(topic);
        ofTopic.ifPresent(text -> appendTopic(text, name));
        return ofTopic.isPresent();
    }

    /** In lower case, and without '-', '_' or '+' at the beginning of the name, as in other connectors. */
    private static void appendTopic(String text, StringBuilder name) {
        int begin = 0;
        while (name.isEmpty() && begin < text.length() && NOT_FIRST.indexOf(text.charAt(begin)) >= 0) {
            begin++;
        }
        name.append(text.substring(begin).toLowerCase(Locale.ROOT));
    }

    /** The name for all records of a topic; empty if it depends on the record. */
    public Optional<String> forTopic(String topic) {
        StringBuilder name = new StringBuilder();
        for (Part part : template.parts()) {
            if (!appendForTopic(part, topic, name)) {
                return Optional.empty();
            }
        }
        return Optional.of(name.toString());
    }

    /** Whether records with the same timestamp get the same name, whatever their topics and contents are. */
    boolean isSameForAllTopics() {
        return template.placeholders().allMatch(each -> each.timeFormat().isPresent());
    }

    /** The name for a topic, with its placeholders for times unfilled; empty if it depends on a record's content. */
    Optional<String> withoutTime(String topic) {
        StringBuilder name = new StringBuilder();
        for (Part part : template.parts()) {
            if (part instanceof Placeholder time && time.timeFormat().isPresent()) {
                name.append(time);
            } else if (!appendForTopic(part, topic, name)) {
                return Optional.empty();
            }
        }
        return Optional.of(name.toString());
    }

    Stream<Placeholder> placeholders() {
        return template.placeholders();
    }

    boolean hasTime() {
        return template.placeholders()
                .anyMatch(placeholder -> placeholder.timeFormat().isPresent());
    }

    /** Why the server would refuse the name; empty if it wouldn't. */
    static Optional<String> illegal(String name) {
        if (name.isEmpty()) {
            return Optional.of("is empty");
        }
        if (name.getBytes(StandardCharsets.UTF_8).length > MAX_BYTES) {
            return Optional.of("is longer than " + MAX_BYTES + " bytes");
        }
        if (!Surrogates.arePaired(name)) {
            return Optional.of("contains half of a surrogate pair, which is not a character");
        }
        if (NOT_FIRST.indexOf(name.charAt(0)) >= 0 || name.equals(".") || name.equals("..")) {
            return Optional.of("must not start with '-', '_' or '+', nor be '.' or '..'");
        }
        if (!name.equals(name.toLowerCase(Locale.ROOT))) {
            return Optional.of("must be lower case");
        }
        for (int i = 0; i < name.length(); i++) {
            if (FORBIDDEN.indexOf(name.charAt(i)) >= 0) {
                return Optional.of("has a character at position " + (i + 1)
                        + " that index names must not contain (one of " + FORBIDDEN.replace(" ", "") + " or a space)");
            }
        }
        return Optional.empty();
    }
}
