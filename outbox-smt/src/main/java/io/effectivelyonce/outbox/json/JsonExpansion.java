package io.effectivelyonce.outbox.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.SchemaAndValue;

/**
 * Expands JSON text to a value, either completely or not at all: the text is replaced only after both schema and value
 * are complete. Text that can't be expanded losslessly is left unchanged. The one exception is that expansion with a
 * schema rounds fractions, which {@link #hasRounded} reports.
 */
public sealed interface JsonExpansion permits SchemaJsonExpansion, SchemalessJsonExpansion {
    /** The values of the option. */
    enum Form {
        /** Structs and arrays with an inferred schema. */
        SCHEMA,
        /** Maps and lists, for converters that don't write schemas. */
        SCHEMALESS
    }

    /**
     * Expands JSON text.
     *
     * @param name the name of the document's schema
     * @param text must start with the bracket of an object or an array
     * @throws UnusableJsonException if the text can't be expanded
     * @throws OversizedExpansionException if the result would take too much memory
     */
    SchemaAndValue expand(String name, String text);

    /** Whether the last expansion has rounded a number. */
    default boolean hasRounded() {
        return false;
    }

    /** Whether a converter writes the double as the number that these digits mean. */
    static boolean isExact(double number, String digits) {
        try {
            return Double.isFinite(number) && BigDecimal.valueOf(number).compareTo(new BigDecimal(digits)) == 0;
        } catch (NumberFormatException exponentOutOfRange) {
            return false;
        }
    }

    /**
     * The maximum nesting depth. Connect and its converters process schemas and values recursively, and a few thousand
     * levels would overflow the stack of a task.
     */
    int DEEPEST = 200;

    /** A factory of parsers that limit the nesting depth. */
    private static JsonFactory factory() {
        return JsonFactory.builder()
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
                .streamReadConstraints(
                        StreamReadConstraints.builder().maxNestingDepth(DEEPEST).build())
                .build();
    }

    /** A mapper that accepts a single document with unique names. */
    static ObjectMapper strict(DeserializationFeature... features) {
        return JsonMapper.builder(factory())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(features)
                .build();
    }

    /** Rejects other text without parsing it. */
    private static void requireDocument(String text) {
        if (!text.startsWith("{") && !text.startsWith("[")) {
            throw new UnusableJsonException("the text doesn't start with an object or an array");
        }
    }

    /** The object or array in the text. */
    static JsonNode parse(ObjectMapper json, String text) {
        return parse(json, text, UnaryOperator.identity());
    }

    /** The same, read by a parser that wraps the mapper's own. */
    static JsonNode parse(ObjectMapper json, String text, UnaryOperator<JsonParser> wrapper) {
        requireDocument(text);
        try (JsonParser parser = wrapper.apply(json.createParser(text))) {
            return json.readTree(parser);
        } catch (NumberFormatException e) {
            throw new UnusableJsonException("the exponent of a number exceeds 32 bits");
        } catch (IOException e) {
            throw new UnusableJsonException("the text is not a valid JSON document with unique names and at most "
                    + DEEPEST + " nesting levels");
        }
    }
}
