package io.effectivelyonce.sink.json;

import java.util.HexFormat;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Accepts what Debezium accepts as a placeholder for a value that it doesn't send: text, or {@code hex:} and hexadecimal digits. */
public final class PlaceholderValidator implements ConfigDef.Validator {
    private static final String HEX = "hex:";

    @Override
    public void ensureValid(String name, Object value) {
        String text = (String) value;
        try {
            if (text.startsWith(HEX)) {
                HexFormat.of().parseHex(text, HEX.length(), text.length());
            }
        } catch (IllegalArgumentException e) {
            throw new ConfigException(name + " starts with hex: and must continue with pairs of hexadecimal digits");
        }
    }

    @Override
    public String toString() {
        return "text, or hex: and hexadecimal bytes";
    }
}
