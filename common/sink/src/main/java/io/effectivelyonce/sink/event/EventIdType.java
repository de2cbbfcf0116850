package io.effectivelyonce.sink.event;

import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.QuotedText;
import java.nio.charset.StandardCharsets;

/** How event IDs are stored and compared. */
public enum EventIdType {
    /** IDs are stored in sixteen bytes, so all spellings of a UUID are the same ID. */
    UUID("uuid") {
        @Override
        public EventId parse(String text) {
            return UuidParser.parse(text)
                    .map(EventId.OfUuid::new)
                    .orElseThrow(() -> new RecordException(
                            "the event ID is not a UUID, and its length is " + text.length() + QuotedText.hint(text)
                                    + ": have the producer write one, or set event.id.type=text"));
        }

        @Override
        EventId ofParts(String joined) {
            return new EventId.OfUuid(HashedId.of(joined));
        }
    },

    /** IDs are any text, in which case and spaces are significant. */
    TEXT("text") {
        @Override
        public EventId parse(String text) {
            TextValidator.requireValid("the event ID", text);
            if (text.getBytes(StandardCharsets.UTF_8).length > MAX_LENGTH) {
                throw new RecordException(
                        "the event ID is longer than " + MAX_LENGTH + " bytes and would not fit into the dedupe"
                                + " table's index; choose a shorter one with event.id.from");
            }
            return new EventId.OfText(text);
        }
    };

    /**
     * An index entry of PostgreSQL holds about 2,700 bytes, and the entry contains the consumer name as well as the ID.
     */
    private static final int MAX_LENGTH = 1_024;

    private final String columnType;

    EventIdType(String columnType) {
        this.columnType = columnType;
    }

    /** Returns the type of the column {@code event_id}, which is also the value of {@code event.id.type}. */
    public String columnType() {
        return columnType;
    }

    /**
     * Parses the text of an ID.
     *
     * @throws RecordException if it is not a valid ID of this type
     */
    public abstract EventId parse(String text);

    /** Returns the ID for the joined values of several selectors. */
    EventId ofParts(String joined) {
        return parse(joined);
    }
}
