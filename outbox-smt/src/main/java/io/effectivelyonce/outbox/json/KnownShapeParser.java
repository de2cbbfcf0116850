package io.effectivelyonce.outbox.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonParser.NumberType;
import com.fasterxml.jackson.core.JsonToken;
import io.effectivelyonce.core.Surrogates;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;

/**
 * A fast path for documents with the same fields in the same order as an earlier one, as in most documents of a table. Expands them in one
 * pass, without a tree of nodes and without inferring their schema. All other documents go through the general parser.
 */
final class KnownShapeParser {
    /** The number of remembered shapes: events of several types alternate in a table. */
    private static final int SHAPES = 4;

    /** The longest document whose shape is remembered: a shape stays in memory, and is at most as large as its document. */
    private static final int MAX_LENGTH = 1 << 16;

    private record Known(String name, JsonShape shape, Schema schema) {}

    private final FieldNameAdjuster names;
    private final JsonFactory json = JsonExpansion.factory();

    /** The most recently used shape first. */
    private final List<Known> known = new ArrayList<>(SHAPES);

    /** Whether the current document has turned out not to match the shape. */
    private boolean mismatch;

    KnownShapeParser(FieldNameAdjuster names) {
        this.names = names;
    }

    /** Remembers a shape. If it is already remembered, the document differed from it in a way that this parser doesn't support. */
    void remember(String name, String text, JsonShape shape, Schema schema) {
        Known fresh = new Known(name, shape, schema);
        if (text.length() <= MAX_LENGTH && !known.contains(fresh)) {
            if (known.size() == SHAPES) {
                known.remove(SHAPES - 1);
            }
            known.add(0, fresh);
        }
    }

    /** Expands a document exactly as the general parser does; empty if its shape is unknown or the document is invalid. */
    Optional<SchemaAndValue> expand(String name, String text) {
        for (int i = 0; i < known.size(); i++) {
            Known candidate = known.get(i);
            if (Objects.equals(candidate.name(), name)) {
                mismatch = false;
                try {
                    Object value = document(text, candidate);
                    if (!mismatch) {
                        known.add(0, known.remove(i));
                        return Optional.of(new SchemaAndValue(candidate.schema(), value));
                    }
                } catch (IOException e) {
                    return Optional.empty();
                }
            }
        }
        return Optional.empty();
    }

    private Object document(String text, Known expected) throws IOException {
        try (JsonParser parser = json.createParser(text)) {
            parser.nextToken();
            Object value = value(parser, expected.shape(), expected.schema());
            mismatch = mismatch || parser.nextToken() != null;
            return value;
        }
    }

    /**
     * The value at the parser's position.
     *
     * @param schema null if the field is left out of the schema
     */
    private Object value(JsonParser parser, JsonShape shape, Schema schema) throws IOException {
        JsonToken token = parser.currentToken();
        if (shape instanceof JsonShape.Fields fields && token == JsonToken.START_OBJECT) {
            return struct(parser, fields, schema);
        }
        if (shape instanceof JsonShape.Array array && token == JsonToken.START_ARRAY) {
            List<Object> elements = new ArrayList<>();
            return fill(elements, parser, array, schema) ? elements : mismatch();
        }
        if (shape instanceof JsonShape.Scalar scalar) {
            return scalar(parser, token, scalar.schema().type());
        }
        return shape instanceof JsonShape.Unknown && token == JsonToken.VALUE_NULL ? null : mismatch();
    }

    private Object mismatch() {
        mismatch = true;
        return null;
    }

    private Object scalar(JsonParser parser, JsonToken token, Schema.Type type) throws IOException {
        if (type == Schema.Type.STRING && token == JsonToken.VALUE_STRING) {
            String text = parser.getText();
            return Surrogates.arePaired(text) ? text : mismatch();
        }
        if (type == Schema.Type.BOOLEAN && token.isBoolean()) {
            return token == JsonToken.VALUE_TRUE;
        }
        if (type == Schema.Type.FLOAT64 && token == JsonToken.VALUE_NUMBER_FLOAT) {
            double number = parser.getDoubleValue();
            return Double.isFinite(number) ? (Object) number : mismatch();
        }
        if (token == JsonToken.VALUE_NUMBER_INT) {
            NumberType size = parser.getNumberType();
            if (type == Schema.Type.INT32 && size == NumberType.INT) {
                return parser.getIntValue();
            }
            if (type == Schema.Type.INT64 && size == NumberType.LONG) {
                return parser.getLongValue();
            }
        }
        return mismatch();
    }

    /**
     * Reads the elements of the array at the parser's position. Each must match the common shape.
     *
     * @return whether they do
     */
    private boolean fill(List<Object> elements, JsonParser parser, JsonShape.Array array, Schema schema)
            throws IOException {
        Schema elementSchema = schema == null ? null : schema.valueSchema();
        while (!mismatch && parser.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value(parser, array.element(), elementSchema));
        }
        return !mismatch && elements.isEmpty() == array.empty();
    }

    private Object struct(JsonParser parser, JsonShape.Fields fields, Schema schema) throws IOException {
        Struct struct = new Struct(schema);
        // the schema has the fields in the order of the members, without those that have no type
        Iterator<Field> typed = schema.fields().iterator();
        Field next = typed.hasNext() ? typed.next() : null;
        for (JsonShape.Member member : fields.members()) {
            if (parser.nextToken() != JsonToken.FIELD_NAME || !isNamed(parser.currentName(), member.name())) {
                return mismatch();
            }
            parser.nextToken();
            if (next == null || !next.name().equals(member.name())) {
                value(parser, member.shape(), null);
            } else {
                put(struct, next, parser, member.shape());
                next = typed.hasNext() ? typed.next() : null;
            }
            if (mismatch) {
                return null;
            }
        }
        return parser.nextToken() == JsonToken.END_OBJECT ? struct : mismatch();
    }

    private void put(Struct struct, Field field, JsonParser parser, JsonShape shape) throws IOException {
        if (shape instanceof JsonShape.Array array && parser.currentToken() == JsonToken.START_ARRAY) {
            // the list is put into the struct before it is filled, because the struct would validate all its elements
            // again
            List<Object> elements = new ArrayList<>();
            struct.put(field, elements);
            mismatch = !fill(elements, parser, array, field.schema());
            return;
        }
        Object value = value(parser, shape, field.schema());
        if (!mismatch) {
            struct.put(field, value);
        }
    }

    private boolean isNamed(String name, String adjusted) {
        return names.adjust(name).equals(adjusted) && Surrogates.arePaired(name);
    }
}
