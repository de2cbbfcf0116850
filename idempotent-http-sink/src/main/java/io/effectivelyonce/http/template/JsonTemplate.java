package io.effectivelyonce.http.template;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.SelectedValue;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A JSON document with selectors in its strings. A string that is only a selector becomes the value with its type;
 * within other text the value becomes text. The result is always valid JSON.
 */
public final class JsonTemplate implements BodyTemplate {
    private static final JsonFactory JSON = new JsonFactory().enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);

    /** A value of the template, which writes itself for a record. */
    private interface Node {
        void write(SinkRecord record, ValueWriter values, JsonGenerator json) throws IOException;

        /** Whether the member or element that holds it is left out for a record. */
        default boolean isAbsent(SinkRecord record, ValueWriter values) {
            return false;
        }
    }

    private record Member(String name, Node value) {}

    private final Node root;

    private JsonTemplate(Node root) {
        this.root = root;
    }

    /**
     * Parses a template.
     *
     * @throws IllegalArgumentException if it is invalid; the message says why and where
     */
    public static JsonTemplate parse(String template) {
        try (JsonParser json = JSON.createParser(template)) {
            json.nextToken();
            Node root = node(json);
            if (json.nextToken() != null) {
                throw new IllegalArgumentException("has more text after its JSON value");
            }
            return new JsonTemplate(root);
        } catch (JsonParseException e) {
            boolean hasUnquotedSelector = template.matches("(?s).*[:\\[,]\\s*\\$\\{.*");
            throw new IllegalArgumentException("is not valid JSON at line "
                    + e.getLocation().getLineNr() + ", column "
                    + e.getLocation().getColumnNr()
                    + (hasUnquotedSelector
                            ? "; write selectors as strings, as in {\"amount\": \"${value.amount}\"}: a number stays a number"
                            : ""));
        } catch (IOException e) {
            throw new IllegalArgumentException("is not valid JSON: it is incomplete");
        }
    }

    private static Node node(JsonParser json) throws IOException {
        JsonToken token = json.currentToken();
        if (token == null) {
            throw new IllegalArgumentException("is empty");
        }
        return switch (token) {
            case START_OBJECT -> object(json);
            case START_ARRAY -> array(json);
            case VALUE_STRING -> string(json.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> {
                BigDecimal number = json.getDecimalValue();
                yield (record, values, out) -> out.writeNumber(number);
            }
            case VALUE_TRUE, VALUE_FALSE -> {
                boolean truth = json.getBooleanValue();
                yield (record, values, out) -> out.writeBoolean(truth);
            }
            case VALUE_NULL -> (record, values, out) -> out.writeNull();
            default -> throw new IOException("incomplete");
        };
    }

    private static Node object(JsonParser json) throws IOException {
        List<Member> members = new ArrayList<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            if (name.contains("${")) {
                throw new IllegalArgumentException("has a selector in the name of a field; only values can have one");
            }
            json.nextToken();
            members.add(new Member(name, node(json)));
        }
        return (record, values, out) -> {
            out.writeStartObject();
            for (Member member : members) {
                if (!member.value().isAbsent(record, values)) {
                    out.writeFieldName(member.name());
                    member.value().write(record, values, out);
                }
            }
            out.writeEndObject();
        };
    }

    private static Node array(JsonParser json) throws IOException {
        List<Node> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            elements.add(node(json));
        }
        return (record, values, out) -> {
            out.writeStartArray();
            for (Node element : elements) {
                if (!element.isAbsent(record, values)) {
                    element.write(record, values, out);
                }
            }
            out.writeEndArray();
        };
    }

    private static Node string(String text) {
        RecordTemplate template = RecordTemplate.parse(text);
        Optional<Placeholder> single = template.single();
        if (single.isPresent()) {
            return new Value(single.get());
        }
        return (record, values, out) ->
                out.writeString(values.render(template, record).orElseThrow());
    }

    /** A value of the record with its type. */
    private record Value(Placeholder placeholder) implements Node {
        @Override
        public void write(SinkRecord record, ValueWriter values, JsonGenerator json) throws IOException {
            SelectedValue found = values.selectForJson(placeholder, record);
            values.write(found.schema(), found.value(), json);
        }

        @Override
        public boolean isAbsent(SinkRecord record, ValueWriter values) {
            return placeholder.isOptional()
                    && !values.selectForJson(placeholder, record).hasValue();
        }
    }

    @Override
    public String render(SinkRecord record, ValueWriter values) {
        return values.json(json -> root.write(record, values, json));
    }
}
