package io.effectivelyonce.outbox.row;

import io.effectivelyonce.core.PrintableText;
import org.apache.kafka.connect.errors.DataException;

/**
 * An outbox row that can't become an event. It is the only exception that the transform throws for a record. Its
 * message identifies the row and the problem, and never contains values of the row.
 */
public final class InvalidRowException extends DataException {
    private static final long serialVersionUID = 1L;

    private final String table;
    private final String eventId;
    private final String column;
    private final String expected;
    private final String found;
    private final boolean needsEdit;

    public InvalidRowException(RowReference row, String column, String expected, String found) {
        this(row, column, expected, found, "");
    }

    private InvalidRowException(RowReference row, String column, String expected, String found, String edit) {
        super(PrintableText.of("Outbox row of table " + row.table() + " with event ID " + row.eventId() + ": '" + column
                + "' should be " + expected + ", found " + found + (edit.isEmpty() ? "" : ". " + edit)));
        this.table = row.table();
        this.eventId = row.eventId();
        this.column = column;
        this.expected = expected;
        this.found = found;
        this.needsEdit = !edit.isEmpty();
    }

    /** For a fault that every row of the table has, until the user makes this edit of the connector. */
    static InvalidRowException ofConnector(
            RowReference row, String column, String expected, String found, String edit) {
        return new InvalidRowException(row, column, expected, found, edit);
    }

    /** Whether the task must stop, because dropping or quarantining the row would do that to every event. */
    public boolean needsEdit() {
        return needsEdit;
    }

    /** The captured table as {@code schema.table}, or the name of the record's schema if the table is unknown. */
    public String table() {
        return table;
    }

    /** The event ID as text, or {@code unknown} if it can't be read. */
    public String eventId() {
        return eventId;
    }

    /** The invalid column, or field of the change event. */
    public String column() {
        return column;
    }

    /** What the column should contain. */
    public String expected() {
        return expected;
    }

    /** What the column contains instead: a type or a kind of value, never the value itself. */
    public String found() {
        return found;
    }
}
