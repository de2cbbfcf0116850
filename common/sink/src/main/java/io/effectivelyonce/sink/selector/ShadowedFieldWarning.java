package io.effectivelyonce.sink.selector;

import io.effectivelyonce.core.config.Misspellings;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once if a reserved name, such as {@code timestamp}, is also the name of a field of the record's value. The
 * reserved meaning wins, although the user has probably meant the field. Only the task thread uses this class.
 */
public final class ShadowedFieldWarning {
    private static final Logger LOG = LoggerFactory.getLogger(ShadowedFieldWarning.class);

    private final String syntax;
    private final String configured;

    /** The field that each name may hide. It is empty if the name needs no warning, or has had its warning. */
    private final Map<String, Optional<Selector>> fields = new HashMap<>();

    /**
     * @param syntax how a name is written, with {@code %s} in its place
     * @param configured the statements or templates. If they also use the field's full name, their author knows the
     *     difference, and gets no warning
     */
    public ShadowedFieldWarning(String syntax, String configured) {
        this.syntax = syntax;
        this.configured = configured;
    }

    /** Checks the value that a placeholder has got from the record. */
    public void check(Placeholder placeholder, SelectedValue used, SinkRecord record) {
        if (placeholder.timeFormat().isEmpty()) {
            check(placeholder.name(), used, record);
        }
    }

    /** Checks the value that a name has got from the record. A field with the same value is no mistake. */
    public void check(String name, SelectedValue used, SinkRecord record) {
        Optional<Selector> field = fields.computeIfAbsent(name, this::hiddenField);
        if (field.isEmpty()) {
            return;
        }
        SelectedValue hidden = field.get().select(record);
        if (hidden.hasValue() && !isSame(hidden.value(), used.value())) {
            fields.put(name, Optional.empty());
            LOG.warn(
                    "{} stands for {}, but the value of a record in topic {} has a field with the same name. If you"
                            + " mean that field, write {}",
                    syntax.formatted(name),
                    meaning(name),
                    record.topic(),
                    syntax.formatted(field.get()));
        }
    }

    private Optional<Selector> hiddenField(String name) {
        boolean isReserved = name.equals("event.id")
                || SelectorRoot.of(Misspellings.firstWord(name))
                        .filter(root -> root != SelectorRoot.ITEM)
                        .isPresent();
        if (!isReserved || name.startsWith("value.")) {
            return Optional.empty();
        }
        String fullName = "value." + name;
        boolean isUsedToo = Pattern.compile(Pattern.quote(fullName) + "(?!\\w)")
                .matcher(configured)
                .find();
        return isUsedToo ? Optional.empty() : Optional.of(Selector.parse(fullName));
    }

    /** A key or a header is often the text of a field that is a number. */
    private static boolean isSame(Object field, Object used) {
        return Objects.deepEquals(field, used)
                || (field instanceof Number && field.toString().equals(String.valueOf(used)));
    }

    private static String meaning(String name) {
        return switch (name) {
            case "value" -> "the Kafka record's whole value";
            case "event.id" -> "the id that event.id.from selects";
            default -> "the Kafka record's " + name;
        };
    }
}
