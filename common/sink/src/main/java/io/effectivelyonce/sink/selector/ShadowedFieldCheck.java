package io.effectivelyonce.sink.selector;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.sink.RecordException;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Fails the task if a reserved name, such as {@code timestamp}, is also the name of a field of the record's value, so
 * that it is unclear which of the two the user means. This class is thread-safe.
 */
public final class ShadowedFieldCheck {
    private static final String EVENT_ID = "event.id";

    private final String syntax;
    private final String configured;
    private final boolean isAccepted;

    /** The field that each name may hide. It is empty if the name needs no check. */
    private final Map<String, Optional<Selector>> fields = new ConcurrentHashMap<>();

    /**
     * @param syntax how a name is written, with {@code %s} in its place
     * @param configured the statements or templates. If they also use the field's full name, their author knows the
     *     difference
     * @param isAccepted whether the connector accepts {@link Risk#SHADOWED_FIELDS}
     */
    public ShadowedFieldCheck(String syntax, String configured, boolean isAccepted) {
        this.syntax = syntax;
        this.configured = configured;
        this.isAccepted = isAccepted;
    }

    /** Checks the value that a placeholder has got from the record. */
    public void check(Placeholder placeholder, SelectedValue used, SinkRecord record) {
        if (placeholder.timeFormat().isEmpty()) {
            check(placeholder.name(), used, record);
        }
    }

    /** Checks the value that a name has got from the record. */
    public void check(String name, SelectedValue used, SinkRecord record) {
        if (!hidesField(name, used, record)) {
            return;
        }
        String ownSpelling =
                name.equals(EVENT_ID) ? "" : ", or " + syntax.formatted(Selector.OF_RECORD + name) + " for the other";
        throw new RecordException(
                RecordException.Reaction.FAIL,
                syntax.formatted(name) + " stands for " + meaning(name) + ", but the record's value has a field of"
                        + " that name with a different value; write " + syntax.formatted("value." + name)
                        + " for the field"
                        + ownSpelling + ". The field changes what is written or sent, so first resolve any requests"
                        + " in doubt, and correct stored keys. To ignore the field instead, "
                        + Risk.SHADOWED_FIELDS.howToAccept());
    }

    /** Returns whether the value has a field of this reserved name. A field with the same value is no mistake. */
    public boolean hidesField(String name, SelectedValue used, SinkRecord record) {
        Optional<Selector> field = isAccepted ? Optional.empty() : fields.computeIfAbsent(name, this::hiddenField);
        return field.map(selector -> selector.select(record))
                .filter(hidden -> hidden.present() && !isSame(hidden.value(), used.value()))
                .isPresent();
    }

    private Optional<Selector> hiddenField(String name) {
        boolean isReserved = name.equals(EVENT_ID)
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

    private static boolean isSame(Object field, Object used) {
        return Objects.deepEquals(comparable(field), comparable(used));
    }

    /** A key or a header is often the text of a field that is a number, and the record's timestamp is a number. */
    @SuppressWarnings("JavaUtilDate")
    private static Object comparable(Object value) {
        if (value instanceof Date time) {
            return Long.toString(time.getTime());
        }
        return value instanceof Number ? value.toString() : value;
    }

    private static String meaning(String name) {
        return switch (name) {
            case "value" -> "the Kafka record's whole value";
            case EVENT_ID -> "the ID that event.id.from selects";
            default -> "the Kafka record's " + name;
        };
    }
}
