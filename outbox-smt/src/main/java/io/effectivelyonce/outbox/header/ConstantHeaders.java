package io.effectivelyonce.outbox.header;

import java.util.List;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.Headers;

/** Headers with the same value on every event. */
public record ConstantHeaders(List<NameValue> constants) implements HeaderWriter {
    /** Parses items in the form {@code header:text}. */
    public static ConstantHeaders parse(String key, List<?> items) {
        List<NameValue> constants = NameValue.parse(key, items);
        for (NameValue constant : constants) {
            if (constant.after() == null) {
                throw new ConfigException(key, constant.before(), "expected header:text");
            }
        }
        return new ConstantHeaders(constants);
    }

    /** The names of the headers. */
    public List<String> names() {
        return constants.stream().map(NameValue::before).toList();
    }

    @Override
    public void write(HeaderContext event, Headers headers) {
        for (NameValue constant : constants) {
            HeaderWriter.set(headers, constant.before(), constant.after(), Schema.STRING_SCHEMA);
        }
    }
}
