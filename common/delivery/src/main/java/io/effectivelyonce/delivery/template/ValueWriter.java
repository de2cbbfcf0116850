package io.effectivelyonce.delivery.template;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.ConnectJsonWriter;
import io.effectivelyonce.sink.json.JsonText;
import io.effectivelyonce.sink.json.ValueFormat;
import io.effectivelyonce.sink.selector.LostBytes;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.selector.ShadowedFieldCheck;
import io.effectivelyonce.sink.selector.UnionStructs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Finds the values of placeholders, and writes them as JSON or text. The lookups differ:
 *
 * <pre>
 * lookup             a missing value                a field whose JSON is null
 * select             fails if it is required        has no value, so the placeholder's default applies
 * selectForJson      fails if it is required        has a value
 * selectForMustache  is left to the tag or section  is left to the tag or section
 * </pre>
 */
public final class ValueWriter {
    public static final String EVENT_ID = "event.id";

    private static final JsonFactory JSON = new JsonFactory();

    /** A longer number keeps its spelling, because the time to parse it grows with the square of its length. */
    private static final int MAX_PARSED_NUMBER_LENGTH = 20_000;

    /** Writes JSON with a generator. */
    public interface Content {
        void write(JsonGenerator json) throws IOException;
    }

    private final ValueFormat format;
    private final Map<String, MustacheTemplate> templates;
    private final Function<SinkRecord, String> eventIds;

    /**
     * Fail the task if a name such as {@code key} selects a part of the record although the value has a field of that
     * name.
     */
    private final ShadowedFieldCheck shadowed;

    private final ShadowedFieldCheck shadowedInMustache;

    /**
     * @param templates by the names of their placeholders
     * @param configured the text of all options that have placeholders
     */
    public ValueWriter(
            ValueFormat format,
            Map<String, MustacheTemplate> templates,
            Function<SinkRecord, String> eventIds,
            String configured,
            boolean acceptsShadowedFields) {
        this(
                format,
                templates,
                eventIds,
                new ShadowedFieldCheck("${%s}", configured, acceptsShadowedFields),
                new ShadowedFieldCheck("{{%s}}", configured, acceptsShadowedFields));
    }

    private ValueWriter(
            ValueFormat format,
            Map<String, MustacheTemplate> templates,
            Function<SinkRecord, String> eventIds,
            ShadowedFieldCheck shadowed,
            ShadowedFieldCheck shadowedInMustache) {
        this.format = format;
        this.templates = Map.copyOf(templates);
        this.eventIds = eventIds;
        this.shadowed = shadowed;
        this.shadowedInMustache = shadowedInMustache;
    }

    /** Returns a writer of dates as ISO 8601 and of decimals as numbers, however the body's options write them. */
    ValueWriter readable() {
        return new ValueWriter(
                new ValueFormat(/* compactMaps= */ true, /* numericDates= */ false, format.unavailable()),
                Map.of(),
                eventIds,
                shadowed,
                shadowedInMustache);
    }

    /** The value as JSON. */
    public String json(Schema schema, Object value) {
        return json(out -> write(schema, value, out));
    }

    public String json(Content content) {
        return LimitedText.of(text -> {
            // After a failure the generator isn't closed, because that would write more.
            try {
                JsonGenerator json = JSON.createGenerator(text);
                content.write(json);
                json.close();
            } catch (IOException e) {
                throw new UncheckedIOException("writing to memory does not fail", e);
            }
        });
    }

    public void write(Schema schema, Object value, JsonGenerator json) {
        ConnectJsonWriter.write(schema, value, format, json);
    }

    /**
     * The value of a placeholder, which may be null.
     *
     * @throws RecordException if it is required and missing, or a header or a key whose bytes a converter has lost
     */
    public SelectedValue select(Placeholder placeholder, SinkRecord record) {
        SelectedValue found = selectForJson(placeholder, record);
        return found.hasValue() ? placeholder.orDefault(JsonNulls.unwrap(found)) : found;
    }

    /**
     * Selects a value that is written as JSON. There, a field whose JSON is {@code null} counts as a value, because a
     * record must give the same body in every version.
     */
    public SelectedValue selectForJson(Placeholder placeholder, SinkRecord record) {
        MustacheTemplate template = templates.get(placeholder.name());
        SelectedValue found = template == null ? read(placeholder, record) : template.render(record, this);
        shadowed.check(placeholder, found, record);
        if (!found.present() && placeholder.isRequired()) {
            throw new RecordException(placeholder + " is missing; "
                    + placeholder
                            .selector()
                            .nearMiss(record, SelectedValue.missing())
                            .orElse("change the producer to write it, or write ${" + placeholder.selector()
                                    + "?} if it may be missing"));
        }
        return found;
    }

    /** Returns the value of a Mustache tag that doesn't belong to the item of a section. */
    SelectedValue selectForMustache(Placeholder tag, SinkRecord record) {
        SelectedValue found = read(tag, record);
        shadowedInMustache.check(tag, found, record);
        return found;
    }

    /**
     * Returns the value in the record. A field {@code event.id} of the value comes before the event ID, because a short
     * name means a field, and an envelope often has an object {@code event} with an ID.
     */
    private SelectedValue read(Placeholder placeholder, SinkRecord record) {
        SelectedValue found = placeholder.select(record);
        if (!found.present() && placeholder.isRequired() && placeholder.name().equals(EVENT_ID)) {
            return SelectedValue.ofText(eventIds.apply(record));
        }
        if (placeholder.selector().root() == SelectorRoot.HEADER
                && found.hasValue()
                && !(found.value() instanceof String)) {
            throw new RecordException(
                    RecordException.Reaction.FAIL,
                    placeholder + " is not text: the header converter has converted it, and its text may be"
                            + " lost. Set header.converter=org.apache.kafka.connect.storage.StringConverter on the connector");
        }
        SelectorRoot root = placeholder.selector().root();
        if (root == SelectorRoot.HEADER || root == SelectorRoot.KEY) {
            LostBytes.refuse(placeholder.selector(), found);
        }
        return found;
    }

    /**
     * The text of a template for a record.
     *
     * @return empty if the template is a single optional placeholder, and the record has no value for it
     * @throws RecordException if another value is missing, null, or can't be written as text
     */
    public Optional<String> render(RecordTemplate template, SinkRecord record) {
        return template.single().filter(only -> isLeftOut(only, record)).isPresent()
                ? Optional.empty()
                : Optional.of(render(template, record, UnaryOperator.identity()));
    }

    /** Returns the text of a template for a record, with the encoding applied to each value before it is inserted. */
    public String render(RecordTemplate template, SinkRecord record, UnaryOperator<String> encoding) {
        return template.fill(each -> isLeftOut(each, record) ? "" : encoding.apply(requiredText(each, record)));
    }

    private String requiredText(Placeholder placeholder, SinkRecord record) {
        SelectedValue found = select(placeholder, record);
        if (!found.hasValue()) {
            throw isNull(placeholder.toString(), "${" + placeholder.name() + "?}");
        }
        return text(placeholder::toString, found);
    }

    static RecordException isNull(String placeholder, String optional) {
        return new RecordException(
                placeholder + " is null, which can't be written as text; write " + optional + " if it may be null");
    }

    public boolean isLeftOut(Placeholder placeholder, SinkRecord record) {
        return placeholder.isOptional() && !select(placeholder, record).hasValue();
    }

    /**
     * A value within text: as in JSON, without quotes.
     *
     * @throws RecordException if it is null, an object or a list
     */
    String text(Supplier<String> placeholder, SelectedValue selected) {
        SelectedValue found = JsonNulls.unwrap(UnionStructs.unwrap(selected));
        Object value = found.value();
        if (value == null) {
            throw new RecordException(placeholder.get() + " is null, which can't be written as text");
        }
        boolean plain = (found.schema() == null || found.schema().name() == null)
                && !format.unavailable().is(value)
                && !format.unavailable().markers().is(value);
        if (plain && (value instanceof String || value instanceof Boolean || isWhole(value))) {
            return value.toString();
        }
        String json = json(found.schema(), value).strip();
        return switch (json.charAt(0)) {
            case '{', '[' ->
                throw new RecordException(placeholder.get() + " is an object or a list, which can't be part of text");
            case '"' -> unquoted(placeholder, json);
            case 't', 'f' -> json;
            default -> number(placeholder, json);
        };
    }

    private static String number(Supplier<String> placeholder, String json) {
        try {
            return json.length() > MAX_PARSED_NUMBER_LENGTH ? json : ConnectValues.plain(new BigDecimal(json));
        } catch (NumberFormatException e) {
            throw new RecordException(
                    placeholder.get() + " is a number whose exponent exceeds 32 bits; correct the record");
        }
    }

    private static boolean isWhole(Object value) {
        return value instanceof Long
                || value instanceof Integer
                || value instanceof Short
                || value instanceof Byte
                || value instanceof BigInteger;
    }

    private static String unquoted(Supplier<String> placeholder, String json) {
        try (JsonParser parser = JSON.createParser(json)) {
            parser.nextToken();
            return parser.getText();
        } catch (IOException e) {
            throw new RecordException(placeholder.get() + " " + JsonText.problem(e) + "; correct the record");
        }
    }
}
