package io.effectivelyonce.sink.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.effectivelyonce.core.PluginVersion;
import io.effectivelyonce.core.data.ConnectValues;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;

/**
 * Reads JSON without a schema into maps, lists, strings, booleans and numbers, which keep all their digits. Connect's own converter cuts
 * whole numbers to 64 bits and reads all other numbers as doubles.
 */
public final class ExactJsonConverter implements Converter, Versioned {
    static final String SCHEMAS = "schemas.enable";
    private static final String DECIMALS = "decimal.handling.mode";

    private enum Decimals {
        PRECISE,
        DOUBLE,
        STRING
    }

    private static final ConfigDef OPTIONS = new ConfigDef()
            .define(
                    SCHEMAS,
                    ConfigDef.Type.BOOLEAN,
                    false,
                    ExactJsonConverter::requireNoSchemas,
                    ConfigDef.Importance.LOW,
                    "Whether each record contains its schema. This converter reads JSON without schemas, so only false"
                            + " is accepted.")
            .define(
                    DECIMALS,
                    ConfigDef.Type.STRING,
                    "precise",
                    ConfigDef.CaseInsensitiveValidString.in("precise", "double", "string"),
                    ConfigDef.Importance.LOW,
                    "What becomes of a number with a fraction or with more than 64 bits. precise: a decimal, which Kafka's Flatten and Cast"
                            + " refuse. double: a double; the record is invalid if that would change the number. string: its digits as text.");

    private final JsonFactory json = new JsonFactory();
    private Decimals decimals = Decimals.PRECISE;

    private static void requireNoSchemas(String name, Object value) {
        if (Boolean.TRUE.equals(value)) {
            throw new ConfigException(
                    name,
                    value,
                    "must be false: this converter reads JSON without schemas; for records that contain one, use"
                            + " org.apache.kafka.connect.json.JsonConverter");
        }
    }

    @Override
    public String version() {
        return PluginVersion.of(getClass());
    }

    @Override
    public ConfigDef config() {
        return OPTIONS;
    }

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        decimals =
                Decimals.valueOf(OPTIONS.parse(configs).get(DECIMALS).toString().toUpperCase(Locale.ROOT));
    }

    @Override
    public byte[] fromConnectData(String topic, Schema schema, Object value) {
        throw new DataException("ExactJsonConverter can only read; for a source connector set"
                + " value.converter=org.apache.kafka.connect.json.JsonConverter");
    }

    @Override
    public SchemaAndValue toConnectData(String topic, byte[] value) {
        if (value == null) {
            return SchemaAndValue.NULL;
        }
        try (JsonParser parser = json.createParser(value)) {
            JsonToken first = parser.nextToken();
            if (first == null) {
                throw new DataException(
                        "the record is empty or contains only spaces, which is not JSON; a tombstone must be null");
            }
            Object read = value(parser, first);
            if (parser.nextToken() != null) {
                throw new DataException("the record contains more than one JSON value");
            }
            return new SchemaAndValue(null, read);
        } catch (IOException e) {
            throw new DataException("the record " + JsonText.problem(e) + "; correct it in the producer");
        } catch (NumberFormatException e) {
            throw new DataException(
                    "the record has a number whose exponent exceeds 32 bits; correct it in the producer");
        }
    }

    private Object value(JsonParser json, JsonToken token) throws IOException {
        return switch (token) {
            case START_OBJECT -> object(json);
            case START_ARRAY -> array(json);
            case VALUE_STRING -> json.getText();
            case VALUE_NUMBER_INT -> whole(json);
            case VALUE_NUMBER_FLOAT -> decimal(json);
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            default -> null;
        };
    }

    private Map<String, Object> object(JsonParser json) throws IOException {
        Map<String, Object> object = new LinkedHashMap<>();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            object.put(name, value(json, json.nextToken()));
        }
        return object;
    }

    private List<Object> array(JsonParser json) throws IOException {
        List<Object> array = new ArrayList<>();
        for (JsonToken token = json.nextToken(); token != JsonToken.END_ARRAY; token = json.nextToken()) {
            array.add(value(json, token));
        }
        return array;
    }

    /** A long, as from Connect's own converter, if the number fits. */
    private Object whole(JsonParser json) throws IOException {
        return json.getNumberType() == JsonParser.NumberType.BIG_INTEGER
                ? inChosenForm(json, json.getBigIntegerValue())
                : json.getLongValue();
    }

    /** Negative zero stays a double, because a decimal can't represent it. */
    private Object decimal(JsonParser json) throws IOException {
        BigDecimal number = json.getDecimalValue();
        return number.signum() == 0 && json.getText().startsWith("-") ? (Object) (-0.0) : inChosenForm(json, number);
    }

    private Object inChosenForm(JsonParser json, Number exact) throws IOException {
        return switch (decimals) {
            case PRECISE -> exact;
            case STRING -> ConnectValues.plain(json.getDecimalValue());
            case DOUBLE -> sameDouble(json);
        };
    }

    private static double sameDouble(JsonParser json) throws IOException {
        BigDecimal exact = json.getDecimalValue();
        double real = exact.doubleValue();
        if (Double.isInfinite(real) || BigDecimal.valueOf(real).compareTo(exact) != 0) {
            throw new DataException("the number at " + json.getParsingContext().pathAsPointer()
                    + " has more digits than a double keeps; set the converter's " + DECIMALS
                    + " to string or precise");
        }
        return real;
    }
}
