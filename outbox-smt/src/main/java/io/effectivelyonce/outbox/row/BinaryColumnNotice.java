package io.effectivelyonce.outbox.row;

import io.effectivelyonce.core.data.ConnectValues;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs once that a part of the event has bytes. A transform can't see whether its converter keeps them, so the level is
 * INFO: a warning would also appear with the right converter. The CLI's verify finds a wrong one.
 */
public final class BinaryColumnNotice {
    private static final Logger LOGGER = LoggerFactory.getLogger(BinaryColumnNotice.class);

    private final String converter;
    private boolean done;

    /** @param converter the connector's option for the converter of that part */
    public BinaryColumnNotice(String converter) {
        this.converter = converter;
    }

    /** Returns the value unchanged. */
    public SchemaAndValue checked(OutboxRow row, String column, SchemaAndValue value) {
        if (!done && ConnectValues.isBytes(value.value())) {
            done = true;
            // outbox-source checks the converters itself.
            if (!row.change().isPolled()) {
                LOGGER.info(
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
