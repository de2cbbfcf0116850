package io.effectivelyonce.outbox.row;

import java.nio.ByteBuffer;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides what the header {@code id} and the key are if their column has bytes, which StringConverter can't write. */
public final class BinaryIds {
    public static final String OPTION = "binary.id.handling.mode";

    /** The form of binary ids and keys. */
    public enum Mode {
        /** As they are, like EventRouter. */
        BYTES,
        /** Their canonical text. */
        TEXT
    }

    private static final Logger LOG = LoggerFactory.getLogger(BinaryIds.class);

    private final Mode mode;
    private boolean warned;

    public BinaryIds(Mode mode) {
        this.mode = mode;
    }

    /** The value as the event has it. Decimals are numbers, although their schema is one of bytes. */
    public SchemaAndValue of(String column, SchemaAndValue stored) {
        if (!(stored.value() instanceof byte[] || stored.value() instanceof ByteBuffer)) {
            return stored;
        }
        if (mode == Mode.TEXT) {
            return new SchemaAndValue(
                    Schema.STRING_SCHEMA, EventIdReader.textOf(stored.value()).orElseThrow());
        }
        if (!warned) {
            warned = true;
            LOG.warn(
                    "The column {} has bytes, which are lost if StringConverter writes them. Set {}=text unless the converter takes bytes.",
                    column,
                    OPTION);
        }
        return stored;
    }
}
