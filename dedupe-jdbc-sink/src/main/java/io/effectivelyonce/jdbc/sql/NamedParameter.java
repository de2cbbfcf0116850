package io.effectivelyonce.jdbc.sql;

import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.selector.SelectorSyntaxException;
import io.effectivelyonce.sql.SqlSyntaxException;
import io.effectivelyonce.sql.Token;
import java.util.Arrays;

/**
 * Identifies where the value of a named parameter comes from. A bare {@code :name} is a field of the record value,
 * unless the name is the root of a selector, such as {@code key} or {@code topic}.
 */
public sealed interface NamedParameter {

    /** The parameter {@code :event.id}, whose value is the event ID in the form that the claims table stores. */
    record ClaimedId() implements NamedParameter {
        @Override
        public String toString() {
            return "event.id";
        }
    }

    /** The parameter {@code :event.child.LABEL}, whose value is the ID of a follow-up event. */
    record ChildId(String label) implements NamedParameter {
        private static final String PREFIX = "event.child.";

        public ChildId {
            if (!label.matches("\\w+")) {
                throw new IllegalArgumentException("parameter ':" + PREFIX + label + "' has an invalid label. Use only"
                        + " ASCII letters, digits and underscores, as in :" + PREFIX + "payout_reply");
            }
        }

        @Override
        public String toString() {
            return PREFIX + label;
        }
    }

    /** A parameter whose value a selector picks from the record, or from the current element of {@code for.each}. */
    record FromRecord(Selector selector) implements NamedParameter {
        @Override
        public String toString() {
            return selector.toString();
        }
    }

    /** Returns whether the parameter is the event ID or is derived from it. */
    default boolean isFromEventId() {
        return this instanceof ClaimedId || this instanceof ChildId;
    }

    /** Returns whether the parameter stands for the Kafka record's timestamp. */
    default boolean isTimestamp() {
        return this instanceof FromRecord field && field.selector().root() == SelectorRoot.TIMESTAMP;
    }

    /** Returns whether the parameter is read from the record's value, and not from its key, headers or metadata. */
    default boolean isInValue() {
        return this instanceof FromRecord field && field.selector().root() == SelectorRoot.VALUE;
    }

    /**
     * Parses a parameter's name, which is the text after the colon.
     *
     * @throws IllegalArgumentException if the name isn't a valid selector
     */
    static NamedParameter parse(String text) {
        if (text.equals("event.id")) {
            return new ClaimedId();
        }
        if (text.startsWith(ChildId.PREFIX)) {
            return new ChildId(text.substring(ChildId.PREFIX.length()));
        }
        if (text.startsWith("`")) {
            return new FromRecord(Selector.parse("value." + text));
        }
        int dot = text.indexOf('.');
        String first = dot < 0 ? text : text.substring(0, dot);
        if (isRoot(first) || text.startsWith(Selector.OF_RECORD)) {
            return new FromRecord(Selector.parse(text));
        }
        if (dot < 0) {
            return new FromRecord(Selector.valueField(text));
        }
        throw new IllegalArgumentException("parameter ':" + text + "' starts with '" + first
                + "'; a name with a dot must start with key, value, header or item, or be event.id or"
                + " event.child.LABEL. For a field of the record value, write :value." + text);
    }

    private static boolean isRoot(String word) {
        return Arrays.stream(SelectorRoot.values()).anyMatch(root -> root.word().equals(word));
    }

    /** Parses the token of a parameter. An error reports the token's position in the statement. */
    static NamedParameter of(Token token) {
        int position = token.position();
        String text = token.source().substring(1);
        try {
            return parse(text);
        } catch (SelectorSyntaxException e) {
            throw new SqlSyntaxException(position, "parameter ':" + text + "': " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new SqlSyntaxException(position, e.getMessage());
        }
    }
}
