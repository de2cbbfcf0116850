package io.effectivelyonce.outbox;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.outbox.json.JsonExpansion;
import io.effectivelyonce.outbox.json.OversizedExpansionException;
import io.effectivelyonce.outbox.json.UnusableJsonException;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.RawColumns;
import io.effectivelyonce.outbox.row.RowReference;
import io.effectivelyonce.outbox.row.TypeDescription;
import io.effectivelyonce.outbox.row.ValueValidator;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the payload of a row, and expands JSON if that is configured and possible. */
final class PayloadConverter {
    private static final Logger LOGGER = LoggerFactory.getLogger(PayloadConverter.class);

    private final JsonExpansion expansion;
    private final RawColumns raw;
    private final boolean mayRound;
    private boolean warned;

    /** @param expansion expands JSON text, or null if text is not expanded */
    PayloadConverter(JsonExpansion expansion, RawColumns raw, boolean mayRound) {
        this.expansion = expansion;
        this.raw = raw;
        this.mayRound = mayRound;
    }

    SchemaAndValue of(OutboxRow row) {
        SchemaAndValue payload =
                raw.checkedPayload(row, ValueValidator.required(row, row.names().payload(), row.payload()));
        if (expansion == null || payload.value() == null) {
            return payload;
        }
        if (!(payload.value() instanceof String text)) {
            warnOnce(row, "the type of the column is not text but " + TypeDescription.type(payload.schema()));
            return payload;
        }
        try {
            SchemaAndValue expanded = expansion.expand(row.names().payload(), text);
            if (!mayRound && expansion.hasRounded()) {
                throw row.invalid(
                        row.names().payload(),
                        "JSON whose numbers fit FLOAT64 (write longer ones as strings, or "
                                + Risk.ROUNDED_NUMBERS.howToAccept() + " of the transform)",
                        "a number that would be rounded");
            }
            return expanded;
        } catch (OversizedExpansionException e) {
            throw row.invalid(
                    row.names().payload(), "JSON that is small enough to be expanded with a schema", e.getMessage());
        } catch (UnusableJsonException e) {
            warnOnce(row, e.getMessage());
            return payload;
        }
    }

    /**
     * Warns only once and logs further rows at DEBUG, because a table whose payloads can't be expanded would otherwise
     * fill the log.
     */
    private void warnOnce(OutboxRow row, String why) {
        RowReference reference = row.reference();
        String message = "Payload of the outbox row with event ID {} in table {} was not expanded: {}";
        if (warned) {
            LOGGER.debug(message, reference.printedId(), reference.table(), PrintableText.of(why));
        } else {
            LOGGER.warn(
                    message + " (further rows are logged at DEBUG)",
                    reference.printedId(),
                    reference.table(),
                    PrintableText.of(why));
            warned = true;
        }
    }
}
