package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.RecordTemplate.Part;
import io.effectivelyonce.sink.selector.RecordTemplate.Place;
import io.effectivelyonce.sink.selector.RecordTemplate.TableOfTopic;
import io.effectivelyonce.sink.selector.RecordTemplate.Text;
import io.effectivelyonce.sink.selector.RecordTemplate.Time;
import io.effectivelyonce.sink.selector.SelectorRoot;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * The name of the index for a record: text with {@code ${selectors}}. Only the topic is converted to lower case. If another part makes the name
 * illegal, the record is invalid, because converting that part could make two names the same.
 */
public final class IndexNameFormat {
    private static final int MAX_BYTES = 255;
    private static final List<String> ROOTS = List.of("topic", "header", "value", "key", "partition");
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
     * @throws IllegalArgumentException if it can't be parsed, or never gives a legal name
     */
    static IndexNameFormat parse(String format) {
        IndexNameFormat name = new IndexNameFormat(RecordTemplate.parse(DocumentOptions.INDEX, format, ROOTS));
        name.checkText();
        return name;
    }

    /** Checks the text as if each selector gave a single legal letter. */
    private void checkText() {
        if (template.parts().stream()
                .findFirst()
                .filter(part -> part instanceof Text text && text.text().startsWith("<"))
                .isPresent()) {
            throw new IllegalArgumentException(
                    "date math is not supported; write the record's time as in my-index-${timestamp.yyyy-MM-dd}");
        }
        StringBuilder sample = new StringBuilder();
        for (Part part : template.parts()) {
            if (part instanceof Time time) {
                sample.append(time.of(0));
            } else {
                sample.append(part instanceof Text text ? text.text() : "x");
            }
        }
        illegal(sample.toString()).ifPresent(why -> {
            throw new IllegalArgumentException("the index name " + why);
        });
    }

    /** The index of a record. */
    public String of(SinkRecord record) {
        StringBuilder name = new StringBuilder();
        for (Part part : template.parts()) {
            if (ofTopic(part)) {
                appendTopic(part, record.topic(), name);
            } else {
                name.append(template.valueOf(part, record));
            }
        }
        if (previous.isPresent() && previous.get().contentEquals(name)) {
            return previous.get();
        }
        String index = name.toString();
        illegal(index).ifPresent(why -> {
            throw new RecordException("the index name that " + DocumentOptions.INDEX + " gives for the record " + why
                    + "; change the format, or change the record's topic or field with a transform");
        });
        previous = Optional.of(index);
        return index;
    }

    private static boolean ofTopic(Part part) {
        return part instanceof TableOfTopic
                || (part instanceof Place place && place.selector().root() == SelectorRoot.TOPIC);
    }

    /** In lower case, and without '-', '_' or '+' at the beginning of the name, as in other connectors. */
    private static void appendTopic(Part part, String topic, StringBuilder name) {
        String text = part instanceof TableOfTopic table ? table.of(topic) : topic;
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
            if (part instanceof Text text) {
                name.append(text.text());
            } else if (ofTopic(part)) {
                appendTopic(part, topic, name);
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(name.toString());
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

    /** Accepts formats that can be parsed. */
    static final class Validator implements ConfigDef.Validator {
        @Override
        public void ensureValid(String name, Object value) {
            try {
                parse((String) value);
            } catch (IllegalArgumentException e) {
                throw new ConfigException(name, value, e.getMessage());
            }
        }

        @Override
        public String toString() {
            return "an index name with ${selectors}";
        }
    }
}
