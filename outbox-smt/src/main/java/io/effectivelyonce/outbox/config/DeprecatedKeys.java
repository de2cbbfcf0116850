package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.outbox.row.MissingColumnBehavior;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/** Options that EventRouter had in the past and now silently ignores. Here they still work. */
public final class DeprecatedKeys {
    static final String OP_INVALID = "debezium.op.invalid.behavior";
    static final String EXPAND = "debezium.expand.json.payload";
    static final String PAYLOAD_ID = "table.field.event.payload.id";
    static final String ERROR_ON_MISSING = "table.fields.additional.error.on.missing";

    private DeprecatedKeys() {}

    static void define(OptionGroup group) {
        group.add(
                        OP_INVALID,
                        ConfigDef.Type.STRING,
                        null,
                        ChoiceValidator.of(BehaviorOptions.OnUpdate.class),
                        Importance.LOW,
                        "The Debezium 1.x name of table.op.invalid.behavior.")
                .add(
                        EXPAND,
                        ConfigDef.Type.BOOLEAN,
                        null,
                        null,
                        Importance.LOW,
                        "The Debezium 1.x name of table.expand.json.payload.")
                .name(PAYLOAD_ID, null, Importance.LOW, "The Debezium 1.x name of table.field.event.key.")
                .add(
                        ERROR_ON_MISSING,
                        ConfigDef.Type.BOOLEAN,
                        null,
                        null,
                        Importance.LOW,
                        "The form of table.field.additional.missing in Debezium 2.5 to 3.5: true means error,"
                                + " and false means ignore.");
    }

    /** The options under their current names. Rejects an option that has different values under two names. */
    public static Map<String, Object> translate(Map<String, ?> options) {
        Map<String, Object> translated = new HashMap<>(options);
        rename(translated, OP_INVALID, BehaviorOptions.UPDATE);
        rename(translated, EXPAND, OutboxOptions.EXPAND);
        rename(translated, PAYLOAD_ID, OutboxOptions.EVENT_KEY);
        if (translated.get(ERROR_ON_MISSING) != null) {
            boolean error = Boolean.parseBoolean(
                    translated.get(ERROR_ON_MISSING).toString().trim());
            translated.put(
                    ERROR_ON_MISSING,
                    ChoiceValidator.word(error ? MissingColumnBehavior.ERROR : MissingColumnBehavior.IGNORE));
            rename(translated, ERROR_ON_MISSING, OutboxOptions.MISSING);
        }
        return translated;
    }

    private static void rename(Map<String, Object> options, String older, String name) {
        Object value = options.remove(older);
        if (value == null) {
            return;
        }
        Object current = options.putIfAbsent(name, value);
        if (current != null
                && !current.toString().trim().equalsIgnoreCase(value.toString().trim())) {
            throw new ConfigException(
                    older, value, "is an older name of " + name + ", which has another value; keep " + name);
        }
    }
}
