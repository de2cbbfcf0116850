package io.effectivelyonce.outbox.row;

import io.effectivelyonce.core.data.ConnectValues;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once that a part of the event has bytes, because a transform can't see whether its converter keeps them. */
public final class BinaryColumnWarning {
    private static final Logger LOGGER = LoggerFactory.getLogger(BinaryColumnWarning.class);

    private final String converter;
    private boolean done;

    /** @param converter the connector's option for the converter of that part */
    public BinaryColumnWarning(String converter) {
        this.converter = converter;
    }

    /** Returns the value unchanged. */
    public SchemaAndValue checked(OutboxRow row, String column, SchemaAndValue value) {
        if (!done && ConnectValues.isBytes(value.value())) {
            done = true;
            // outbox-source sees the connector's converters, and warns only if they may lose the bytes.
            if (!row.change().isPolled()) {
                LOGGER.warn(
                        "Column {} of table {} has bytes, which are lost if {} is StringConverter. Choose a converter"
                                + " for bytes, as \"Binary payloads\" in docs/reference/outbox-rules.md describes.",
                        column,
                        row.reference().table(),
                        converter);
            }
        }
        return value;
    }
}
