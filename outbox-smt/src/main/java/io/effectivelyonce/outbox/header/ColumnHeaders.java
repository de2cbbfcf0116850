package io.effectivelyonce.outbox.header;

import io.effectivelyonce.outbox.row.BinaryColumnNotice;
import io.effectivelyonce.outbox.row.ColumnPlacement;
import io.effectivelyonce.outbox.row.MissingColumnBehavior;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.ValueValidator;
import java.util.List;
import org.apache.kafka.connect.header.Headers;

/** The columns that are placed in headers, with their own types and in the configured order. */
public record ColumnHeaders(List<ColumnPlacement> placements, MissingColumnBehavior missing, BinaryColumnNotice bytes)
        implements HeaderWriter {
    @Override
    public void write(HeaderContext event, Headers headers) {
        OutboxRow row = event.row();
        for (ColumnPlacement placement : placements) {
            if (missing.takes(row, placement)) {
                String column = placement.column();
                headers.add(
                        placement.alias(),
                        bytes.checked(row, column, ValueValidator.required(row, column, row.placed(column))));
            }
        }
    }
}
