package io.effectivelyonce.elasticsearch.document;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.effectivelyonce.core.Surrogates;
import io.effectivelyonce.core.data.ConnectValues;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.ConnectJsonWriter;
import io.effectivelyonce.sink.json.JsonLineBuffer;
import io.effectivelyonce.sink.json.JsonText;
import io.effectivelyonce.sink.json.ValueFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BiFunction;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Writes the document of a record on one line: from a {@link Struct} or a {@link Map}, or from JSON text. JSON text
 * must be a single object and is sent unchanged, except for line breaks.
 */
final class DocumentSerializer {
    /**
     * JSON text has the same limit as parsed records, because a few thousand levels overflow the stack of Elasticsearch
     * 7.
     */
    private static final int MAX_DEPTH = StreamReadConstraints.DEFAULT_MAX_DEPTH;

    private DocumentSerializer() {}

    /**
     * Appends the document.
     *
     * @throws RecordException if the value isn't a JSON object, or has a placeholder for a value that the database did
     *     not send
     */
    static void write(Schema schema, Object value, ValueFormat format, JsonLineBuffer line) {
        if (value instanceof Struct || value instanceof Map) {
            ConnectJsonWriter.write(schema, value, format, format::form, line.json(), MAX_DEPTH);
        } else if (value instanceof String text) {
            line.append(format.unavailable().requireNotIn(oneLine(text)));
        } else if (value instanceof byte[] bytes) {
            line.append(format.unavailable().requireNotIn(oneLine(bytes.clone())));
        } else if (value instanceof ByteBuffer buffer) {
            line.append(format.unavailable().requireNotIn(oneLine(ConnectValues.bytes(buffer))));
        } else {
            throw new RecordException("the value is of type " + value.getClass().getSimpleName()
                    + "; a document must be a JSON object: a struct, a map, or a JSON string");
        }
    }

    /**
     * Appends the document of a struct before the fields of its index are known, with NaN and infinity as text. Returns
     * whether it has such a number.
     */
    static boolean writeDraft(Schema schema, Struct struct, ValueFormat format, JsonLineBuffer line) {
        boolean[] found = {false};
        BiFunction<Schema, Object, Object> forms = (type, value) -> {
            if (!TextFieldEncodings.isNanOrInfinite(value)) {
                return format.form(type, value);
            }
            found[0] = true;
            return value.toString();
        };
        ConnectJsonWriter.write(schema, struct, format, forms, line.json(), MAX_DEPTH);
        return found[0];
    }

    /** Encodes text as UTF-8 on one line. */
    private static byte[] oneLine(String text) {
        requireOneObject(new StringReader(text));
        if (!Surrogates.arePaired(text)) {
            throw new RecordException("the value is text with half of a surrogate pair, which can't be sent as UTF-8");
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        JsonText.join(bytes);
        return bytes;
    }

    /** The same for text in UTF-8, in place. Bytes that aren't UTF-8 are refused, not replaced. */
    private static byte[] oneLine(byte[] text) {
        requireOneObject(new InputStreamReader(new ByteArrayInputStream(text), StandardCharsets.UTF_8.newDecoder()));
        JsonText.join(text);
        return text;
    }

    private static void requireOneObject(Reader text) {
        try {
            JsonText.Content content = JsonText.check(text);
            if (content.first() != JsonToken.START_OBJECT) {
                throw new RecordException("the value is text but not a JSON object; a document must be a JSON object");
            }
            if (!content.single()) {
                throw new RecordException(
                        "the value has more text after its JSON object; a document must be one object");
            }
            if (content.depth() > MAX_DEPTH) {
                throw new RecordException(
                        "the value is nested deeper than " + MAX_DEPTH + " levels; flatten it in the producer");
            }
        } catch (CharacterCodingException e) {
            throw new RecordException("the value's bytes are not valid UTF-8; a document must be JSON in UTF-8");
        } catch (IOException e) {
            throw new RecordException(
                    "the value is text that " + JsonText.problem(e) + "; a document must be a JSON object");
        }
    }
}
