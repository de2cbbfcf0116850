package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.jdbc.encoding.JsonEncoder;
import io.effectivelyonce.jdbc.encoding.NamedValueEncoder;
import io.effectivelyonce.sink.json.UnavailableValue;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/**
 * The options for the conversion of values and for error messages, which apply both to statements and to table mode.
 */
public final class ValueOptions {
    private static final String DECODE = "json.decode.logical.types";

    static final String ERROR_LENGTH = "response.error.max.length";

    private ValueOptions() {}

    static void define(OptionGroup group) {
        UnavailableValue.define(
                group,
                "In table mode, the column then keeps its value. With statements, the record is rejected unless the"
                        + " SQL contains the placeholder.");
        group.enabledFlag(
                DECODE,
                Importance.LOW,
                "Whether Debezium types are decoded in a struct, map or array that is written as JSON, so that a date"
                        + " is \"2024-10-04\" instead of 20000. By default, only values that contain a date, time"
                        + " or duration are decoded.");
        group.add(
                ERROR_LENGTH,
                ConfigDef.Type.INT,
                0,
                ConfigDef.Range.between(0, 16_384),
                Importance.MEDIUM,
                "The maximum number of characters of the database's error message, such as a RAISE text, added to a"
                        + " dead letter. The message can quote values, so it is omitted if errors.log.enable is"
                        + " true.");
    }

    static NamedValueEncoder encoder(OptionValues options, boolean isTableMode) {
        // Decoding also sorts the keys of maps, and parses JSON inside text. By default, a value without one of
        // Debezium's times therefore keeps the JSON that existing rows and copies have.
        boolean decodes = options.getBoolean(DECODE);
        boolean isChosen = options.isSet(DECODE);
        return new NamedValueEncoder(
                value -> decodes && (isChosen || JsonEncoder.containsDebeziumTime(value)),
                options.isSet(ConnectionOptions.TIME_ZONE),
                Risk.NON_FINITE_NUMBERS.isAcceptedIn(options.configured())
                        || (isTableMode && unwrapsChanges(options.configured())),
                Risk.ROUNDED_NUMBERS.isAcceptedIn(options.configured()));
    }

    /** Without a schema, only Debezium's transform shows that records are the rows of a source table. */
    private static boolean unwrapsChanges(Map<String, String> props) {
        return RawOptions.list(props, "transforms").stream()
                .anyMatch(name ->
                        RawOptions.text(props, "transforms." + name + ".type").endsWith("ExtractNewRecordState"));
    }
}
