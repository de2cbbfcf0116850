package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.core.config.RawOptions;
import io.effectivelyonce.source.config.RouterOptions;
import java.util.List;

/**
 * Finds binary columns in a Debezium outbox for which StringConverter would publish a description of the buffer instead
 * of the bytes. The router can't detect this, because Connect doesn't tell a transform which converters follow it.
 */
record BinaryColumnCheck(Settings debezium, RouterOptions router, Tally tally) {

    void check(SqlTable outbox) {
        // In its other modes, Debezium turns bytes into text.
        if (!debezium.is("binary.handling.mode", "|bytes")) {
            return;
        }
        check(outbox, router.placed("header"), "header.converter");
        // A later transform may turn the value's bytes into text, or leave them out.
        if (RawOptions.list(debezium.connector().config(), "transforms").stream()
                .noneMatch(name -> debezium.is("transforms." + name + ".type", ".*\\$Value"))) {
            check(outbox, List.of(router.column(RouterOptions.PAYLOAD)), "value.converter");
            check(outbox, router.placed("envelope"), "value.converter");
        }
    }

    private void check(SqlTable outbox, List<String> columns, String converter) {
        for (String column : columns) {
            boolean isBinary = outbox.column(column)
                    .filter(found -> found.kind() == ValueKind.BYTES)
                    .isPresent();
            if (isBinary
                    && inEffect(converter)
                            .matches("(org\\.apache\\.kafka\\.connect\\.storage\\.)?String(Converter)?")) {
                tally.fail(
                        "the bytes of the column " + column,
                        "Column " + column + " of " + outbox + " is binary, and the StringConverter in " + converter
                                + " loses its bytes. Choose a converter in docs/reference/outbox-rules.md#binary-payloads");
            }
        }
    }

    /** Returns an empty text if the connector leaves the converter to a worker whose properties aren't given. */
    private String inEffect(String converter) {
        return debezium.has(converter)
                ? debezium.value(converter)
                : CommandException.valueOr(() -> debezium.ofWorker(converter), "");
    }
}
