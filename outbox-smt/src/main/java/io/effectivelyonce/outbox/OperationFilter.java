package io.effectivelyonce.outbox;

import io.effectivelyonce.outbox.config.BehaviorOptions;
import io.effectivelyonce.outbox.config.BehaviorOptions.OnDelete;
import io.effectivelyonce.outbox.config.BehaviorOptions.OnSnapshot;
import io.effectivelyonce.outbox.config.BehaviorOptions.OnTruncate;
import io.effectivelyonce.outbox.config.BehaviorOptions.OnUpdate;
import io.effectivelyonce.outbox.row.ChangeEvent;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.row.OutboxColumns;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.RowReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which changes of an outbox table become events. */
record OperationFilter(OnUpdate update, OnSnapshot snapshot, OnDelete delete, OnTruncate truncate) {
    private static final Logger LOGGER = LoggerFactory.getLogger(OperationFilter.class);

    /** Whether the change becomes an event; throws an exception if the user has chosen to stop. */
    boolean routes(ChangeEvent change, OutboxColumns names) {
        return switch (change.operation()) {
            case CREATE, OTHER -> true;
            case SNAPSHOT -> {
                stopIf(snapshot == OnSnapshot.FAIL, change, names, BehaviorOptions.SNAPSHOT, "a snapshot row");
                yield snapshot == OnSnapshot.ROUTE;
            }
            case DELETE -> {
                stopIf(delete == OnDelete.FAIL, change, names, BehaviorOptions.DELETE, "a delete");
                yield false;
            }
            case TRUNCATE -> {
                stopIf(truncate == OnTruncate.FAIL, change, names, BehaviorOptions.TRUNCATE, "a truncate");
                yield false;
            }
            case UPDATE -> {
                stopIf(update == OnUpdate.FATAL, change, names, BehaviorOptions.UPDATE, "an update");
                logDroppedUpdate(change, names);
                yield false;
            }
        };
    }

    private static void stopIf(boolean stop, ChangeEvent change, OutboxColumns names, String option, String found) {
        if (stop) {
            throw new InvalidRowException(
                    OutboxRow.reference(change, names), "op", "an operation that " + option + " allows", found);
        }
    }

    private void logDroppedUpdate(ChangeEvent change, OutboxColumns names) {
        RowReference row = OutboxRow.reference(change, names);
        String message =
                "Dropped an update of the outbox row with event ID {} in table {}; outbox rows are" + " written once";
        if (update == OnUpdate.ERROR) {
            LOGGER.error(message, row.printedId(), row.table());
        } else {
            LOGGER.warn(message, row.printedId(), row.table());
        }
    }
}
