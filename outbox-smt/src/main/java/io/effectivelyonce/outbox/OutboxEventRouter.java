package io.effectivelyonce.outbox;

import io.effectivelyonce.core.PluginVersion;
import io.effectivelyonce.outbox.cache.BoundedCache;
import io.effectivelyonce.outbox.config.BehaviorOptions.OnOtherTable;
import io.effectivelyonce.outbox.config.OutboxOptions;
import io.effectivelyonce.outbox.message.LogicalMessageOutbox;
import io.effectivelyonce.outbox.row.CapturedTable;
import io.effectivelyonce.outbox.row.ChangeEvent;
import io.effectivelyonce.outbox.row.InvalidRowException;
import io.effectivelyonce.outbox.row.OutboxColumns;
import io.effectivelyonce.outbox.row.OutboxRow;
import io.effectivelyonce.outbox.row.RowReference;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.components.Versioned;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.transforms.Transformation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the captured rows of outbox tables into events: routed to the topic of their aggregate, keyed by the aggregate
 * ID, with their ID, type and version in headers.
 *
 * <p>It has the options of Debezium's EventRouter and produces the same events; the documentation lists the
 * differences. A row that can't become an event causes an {@link InvalidRowException}, which is handled according to
 * {@code behavior.on.invalid.row}. Records that are not a change of a row are passed through unchanged. Records and
 * their headers are never modified in place.
 *
 * @param <R> the kind of record
 */
public final class OutboxEventRouter<R extends ConnectRecord<R>> implements Transformation<R>, Versioned {
    private static final Logger LOGGER = LoggerFactory.getLogger(OutboxEventRouter.class);

    /** This cache and the next serve as sets of limited size, so that each table or topic is logged once. */
    private final BoundedCache<String, Boolean> checkedOtherTables = BoundedCache.withStringKeys();

    private final BoundedCache<String, Boolean> loggedTopics = BoundedCache.withStringKeys();
    private OutboxColumns.Names names;
    private TableFilter tables;
    private OnOtherTable onOtherTable;
    private boolean expectsOtherTables;
    private OperationFilter operations;
    private LogicalMessageOutbox messages;
    private InvalidRowHandler invalidRows;
    private EventBuilder events;

    @Override
    public String version() {
        return PluginVersion.of(getClass());
    }

    @Override
    public ConfigDef config() {
        return OutboxOptions.DEFINITION;
    }

    @Override
    public void configure(Map<String, ?> configs) {
        PluginVersion.logStart(getClass());
        OutboxConfig config = new OutboxConfig(configs);
        names = config.names();
        tables = config.tables();
        onOtherTable = config.onOtherTable();
        expectsOtherTables = config.isOnOtherTableSet();
        operations = config.operations();
        messages = config.messages();
        invalidRows = config.invalidRows();
        events = config.events();
    }

    @Override
    public R apply(R record) {
        R result = transform(record);
        if (LOGGER.isTraceEnabled() && (result == null || result.equals(record))) {
            LOGGER.trace("Record of topic {}: {}", record.topic(), result == null ? "dropped" : "passed unchanged");
        }
        return result;
    }

    private R transform(R record) {
        if (record.value() == null) {
            return tombstone(record);
        }
        if (ChangeEvent.isIn(record)) {
            return change(record);
        }
        return messages.includes(record) ? message(record) : withoutChangeEvent(record);
    }

    /** Handles a tombstone, which follows the delete of a row. */
    private R tombstone(R record) {
        if (tables.includesEveryTable()) {
            return null;
        }
        String table = CapturedTable.ofTombstone(record);
        if (table == null) {
            return record;
        }
        return tables.includes(table) ? null : otherTable(record, table);
    }

    /**
     * Handles a record that is not a change event. A flattened row can't become an event, because an insert can't be
     * distinguished from an update. Other records, such as heartbeats, are handed on unchanged.
     */
    private R withoutChangeEvent(R record) {
        String table = CapturedTable.ofFlattenedRow(record);
        if (table == null) {
            return record;
        }
        if (tables.includesEveryTable() && !names.areIn(record.valueSchema())) {
            return record;
        }
        if (!tables.includes(table)) {
            return otherTable(record, table);
        }
        OutboxRow row = OutboxRow.ofFlattened(record, table, names.in(record.valueSchema()));
        return invalidRows.handle(
                record,
                row.invalid(
                        "value", "a change event", "a flattened row; list ExtractNewRecordState after this transform"));
    }

    private R message(R record) {
        try {
            return messages.routes(record) ? event(record, messages.row(record)) : null;
        } catch (InvalidRowException error) {
            return invalidRows.handle(record, error);
        }
    }

    private R change(R record) {
        ChangeEvent change;
        try {
            change = ChangeEvent.of(record);
        } catch (InvalidRowException error) {
            return invalidRows.handle(record, error);
        }
        if (tables.includes(change)) {
            return outboxChange(record, change);
        }
        if (!expectsOtherTables) {
            checkedOtherTables.get(
                    change.table(),
                    table -> warnIfOutbox(table, record.valueSchema().field("after")));
        }
        return otherTable(record, change.table());
    }

    /** An outbox that the list lacks by mistake would lose its events while the task runs without an error. */
    private boolean warnIfOutbox(String table, Field row) {
        boolean outbox =
                row != null && row.schema().type() == Schema.Type.STRUCT && names.areInExceptRoute(row.schema());
        if (outbox) {
            LOGGER.warn(
                    "Table {} has the columns of an outbox, but the transform's {} doesn't match it. Add it"
                            + " there, unless another transform turns its rows into events.",
                    table,
                    OutboxOptions.TABLES);
        }
        return outbox;
    }

    private R outboxChange(R record, ChangeEvent change) {
        OutboxColumns columns = names.in(change);
        if (!operations.routes(change, columns)) {
            return null;
        }
        try {
            return event(record, OutboxRow.of(change, columns));
        } catch (InvalidRowException error) {
            if (error.needsEdit()) {
                throw error;
            }
            return invalidRows.handle(record, error);
        }
    }

    /** The log identifies the row by its table and event ID, because a source's offset may contain values. */
    private R event(R record, OutboxRow row) {
        R event = events.event(record, row);
        if (LOGGER.isDebugEnabled() && event != null) {
            RowReference reference = row.reference();
            loggedTopics.get(event.topic(), topic -> {
                LOGGER.debug("Routing events of table {} to topic {}", reference.table(), topic);
                return true;
            });
            LOGGER.trace(
                    "Event {} of table {}: routed to topic {}",
                    reference.printedId(),
                    reference.table(),
                    event.topic());
        }
        return event;
    }

    private R otherTable(R record, String table) {
        return switch (onOtherTable) {
            case PASS -> record;
            case DROP -> null;
            case FAIL ->
                throw new InvalidRowException(
                        new RowReference(table, RowReference.UNKNOWN_ID),
                        "source.table",
                        "a table that " + OutboxOptions.TABLES + " names",
                        "another one");
        };
    }

    @Override
    public void close() {
        // holds nothing that needs closing
    }
}
