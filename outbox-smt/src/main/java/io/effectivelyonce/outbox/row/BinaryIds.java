package io.effectivelyonce.outbox.row;

import io.effectivelyonce.core.data.ConnectValues;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;

/**
 * Determines how the {@code id} header and the key are represented if their column is binary, because StringConverter
 * can't write bytes.
 *
 * @param mode has no default, because a converter may lose bytes, whereas text would change the IDs of a connector
 *     whose converters preserve them
 */
public record BinaryIds(Optional<Mode> mode) {
    public static final String OPTION = "binary.id.handling.mode";

    /** The form of binary IDs and keys. */
    public enum Mode {
        /** As they are, like EventRouter. */
        BYTES,
        /** Their canonical text. */
        TEXT
    }

    /** The value as the event has it. Decimals are numbers, although their schema is one of bytes. */
    public SchemaAndValue of(OutboxRow row, String column, SchemaAndValue stored) {
        if (mode.isEmpty() && ConnectValues.isBytes(stored.value())) {
            throw InvalidRowException.ofConnector(
                    row.reference(),
                    column,
                    "text or a number",
                    "bytes, which StringConverter would lose",
                    "Set " + OPTION
                            + "=text on the transform, which converts 16 bytes to a UUID. If your converters have kept"
                            + " the bytes so far, that changes IDs and keys, so set it to bytes instead");
        }
        return inChosenForm(stored);
    }

    /** The same without the refusal, for a row that is invalid anyway. */
    public SchemaAndValue inChosenForm(SchemaAndValue stored) {
        if (!ConnectValues.isBytes(stored.value()) || !mode.equals(Optional.of(Mode.TEXT))) {
            return stored;
        }
        return new SchemaAndValue(
                Schema.STRING_SCHEMA, EventIdReader.textOf(stored.value()).orElseThrow());
    }
}
