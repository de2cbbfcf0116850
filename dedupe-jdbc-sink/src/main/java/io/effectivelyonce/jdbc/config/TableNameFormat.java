package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.selector.RecordTemplate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Maps topics to tables, with a name that may contain {@code ${topic}} or {@code ${topic.table}}. Dots separate schema
 * and table, including those in the topic, unless they are inside double quotes. If a topic has more parts than that,
 * such as Debezium's {@code prefix.schema.table}, only the last ones are used.
 *
 * <p>For the topic {@code shop.public.orders}, the format {@code ${topic}} yields {@code public.orders} on PostgreSQL
 * and {@code orders} on MySQL, and {@code ${topic.table}} yields {@code orders} on both. An instance remembers the
 * topics that it has mapped, in order to reject a second topic for a shortened name.
 */
public final class TableNameFormat {
    private static final String TOPIC = "${topic}";
    private static final int SCHEMA_AND_TABLE = 2;

    private final String format;
    private final boolean quoted;

    /**
     * The name that may precede schema and table, and is dropped there. Empty on MySQL, whose databases are its
     * schemas.
     */
    private final Optional<String> database;

    private final IdentifierSyntax syntax;

    /** The table of each topic that {@link #of} has mapped. */
    private final Map<String, TableName> known = new HashMap<>();

    /** For each table whose name contains only a part of its topic, this map has the whole topic. */
    private final Map<TableName, String> shortened = new HashMap<>();

    /**
     * @param quoted whether names keep their case; otherwise they are converted to lower case, as in SQL
     * @param database the database of the connection, if known; SQL allows its name before schema and table
     */
    TableNameFormat(String format, boolean quoted, Optional<String> database, IdentifierSyntax syntax) {
        this.syntax = syntax;
        this.format = format;
        this.quoted = quoted;
        this.database = syntax.qualifiesByDatabase() ? Optional.empty() : database;
    }

    /** Returns whether all topics are written to one table. */
    public boolean constant() {
        return !format.contains("${");
    }

    /**
     * Returns the table for a topic.
     *
     * @throws IllegalArgumentException if that isn't a valid name of a table, or if another topic has the same table
     *     because only a part of each topic is used
     */
    public synchronized TableName of(String topic) {
        TableName table = known.get(topic);
        if (table == null) {
            table = mapNewTopic(topic);
            known.put(topic, table);
        }
        return table;
    }

    /**
     * Returns the beginning of a fix for a table that can't be created because a dot in its topic was read as a schema
     * name. Returns an empty string for any other table.
     */
    public String fixForDots(TableName table) {
        return table.parts().size() == SCHEMA_AND_TABLE && !constant() && !format.contains(".")
                ? "a dot in the topic has made " + table.parts().get(0) + " a schema. Set "
                        + TableModeOptions.TABLE_NAME_FORMAT
                        + " to \"" + format
                        + "\" with the quotes to keep the dots in the table's name, or to ${topic.table}"
                        + " for the topic's last part; or "
                : "";
    }

    /** Returns a topic for which {@link #of} has returned this table. */
    public synchronized Optional<String> topicOf(TableName table) {
        return known.entrySet().stream()
                .filter(entry -> entry.getValue().equals(table))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** Returns the problem that {@link #of} would report if one of these topics had the table of a known topic. */
    public Optional<String> collision(TableName table, List<String> otherTopics) {
        Optional<String> knownTopic = topicOf(table);
        for (String other : otherTopics) {
            // A fresh instance maps the other topic and then the known one, which fails if the two collide.
            TableNameFormat ofBoth = new TableNameFormat(format, quoted, database, syntax);
            // A topic without a valid table has no rows to overwrite.
            if (knownTopic.isPresent() && ofBoth.tryToMap(other).isEmpty()) {
                Optional<String> collision = ofBoth.tryToMap(knownTopic.get());
                if (collision.isPresent()) {
                    return collision;
                }
            }
        }
        return Optional.empty();
    }

    /** Maps and remembers the topic, as {@link #of} does, and returns the error if that fails. */
    private Optional<String> tryToMap(String topic) {
        try {
            of(topic);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Returns the table that the topic would have with underscores for its dots, if that is a valid name. */
    public Optional<TableName> withUnderscores(String topic) {
        try {
            return Optional.of(new TableNameFormat(format, quoted, database, syntax).of(topic.replace('.', '_')));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the format's first part if it was read as the database, although it could be a schema too. In the
     * database {@code shop}, the format {@code shop.${topic}} yields {@code public.orders} for the topic
     * {@code db.public.orders}. Another reading would move the tables of running sinks.
     */
    public Optional<String> partReadAsDatabase(TableName table) {
        return topicOf(table)
                .filter(topic -> topic.split("\\.").length > SCHEMA_AND_TABLE)
                .map(this::partsOfFormat)
                .filter(parts -> parts.size() == SCHEMA_AND_TABLE)
                .map(parts -> parts.get(0))
                .filter(first -> database.equals(Optional.of(first))
                        && !table.parts().get(0).equals(first));
    }

    /** Returns the name of a field's column in the database. */
    public String column(String name) {
        return withConfiguredCase(name);
    }

    private String withConfiguredCase(String name) {
        return quoted ? name : name.toLowerCase(Locale.ROOT);
    }

    private TableName mapNewTopic(String topic) {
        // Only the format may name a MySQL database. The database in a topic of Debezium is the source, which
        // may be on the same server.
        int maxParts = syntax.qualifiesByDatabase()
                ? Math.min(SCHEMA_AND_TABLE, partsOfFormat(topic).size())
                : SCHEMA_AND_TABLE;
        String topicTail = topic;
        List<String> parts = fillAndSplit(topic, topicTail);
        // The topic loses its leading parts until the name fits.
        while (parts.size() > maxParts) {
            int dot = topicTail.indexOf('.');
            if (dot < 0 || constant()) {
                throw new IllegalArgumentException(problem(topic, parts.size() + " names separated by dots"));
            }
            topicTail = topicTail.substring(dot + 1);
            parts = fillAndSplit(topic, topicTail);
        }
        TableName asWritten = new TableName(List.copyOf(parts), syntax);
        // PostgreSQL silently truncates a long name.
        TableName table = asWritten.asStored();
        boolean hasWholeTopic = format.contains(TOPIC) && topicTail.equals(topic) && table.equals(asWritten);
        boolean isShortened = !constant() && !hasWholeTopic;
        reserveTable(topic, table, isShortened);
        return table;
    }

    /**
     * Rejects two topics that map to the same table because a name was shortened. Two source databases may have tables
     * with the same name, whose rows must not overwrite each other.
     */
    private void reserveTable(String topic, TableName table, boolean isShortened) {
        // A shortened name collides with any known topic, and a whole name only with a shortened one.
        String other = isShortened ? topicOf(table).orElse(null) : shortened.get(table);
        if (other != null) {
            throw new IllegalArgumentException(
                    TableModeOptions.TABLE_NAME_FORMAT + " '" + format + "' resolves to table " + table
                            + " for topic " + topic + " and for topic " + other
                            + "; rename one with the transform RegexRouter, or specify the table without ${topic} if"
                            + " the rows of both belong there");
        }
        if (isShortened) {
            shortened.put(table, topic);
        }
    }

    /**
     * Fills in the format, and returns the schema, if there is one, and the table, or more names if there are too many
     * dots.
     *
     * @param topic the whole topic, for error messages
     * @param topicTail what stands for the topic: all of it, or its last parts
     */
    private List<String> fillAndSplit(String topic, String topicTail) {
        String text = RecordTemplate.parse(format)
                .fill(each -> each.ofTopic(topicTail).orElseThrow(this::otherPlaceholder));
        List<String> parts = splitAtUnquotedDots(topic, text);
        boolean namesDatabase = parts.size() == SCHEMA_AND_TABLE + 1
                && database.filter(parts.get(0)::equals).isPresent();
        return namesDatabase ? parts.subList(1, parts.size()) : parts;
    }

    /** Returns the parts of the format itself, as for a topic without dots. */
    private List<String> partsOfFormat(String topic) {
        return fillAndSplit(topic, "table");
    }

    /** Splits a name into its parts. A quoted part loses its quotes and keeps its case. */
    private List<String> splitAtUnquotedDots(String topic, String text) {
        List<String> parts = new ArrayList<>();
        char quoteOfDatabase = syntax.quoted("").charAt(0);
        int at = 0;
        // A part is also read at the end of the text after a final dot, in order to reject it as empty.
        while (at <= text.length()) {
            boolean quotedPart = at < text.length() && (text.charAt(at) == '"' || text.charAt(at) == quoteOfDatabase);
            int end = quotedPart ? text.indexOf(text.charAt(at), at + 1) : dotOrEnd(text, at);
            // A quote that is never closed produces an empty part, which is rejected below.
            String part = end < 0 ? "" : text.substring(quotedPart ? at + 1 : at, end);
            int next = quotedPart ? end + 1 : end;
            boolean endsAtDotOrEnd = next >= text.length() || text.charAt(next) == '.';
            if (part.isEmpty() || part.indexOf('"') >= 0 || !endsAtDotOrEnd) {
                throw new IllegalArgumentException(problem(topic, "an empty or badly quoted name"));
            }
            parts.add(quotedPart ? part : withConfiguredCase(part));
            at = next + 1;
        }
        return parts;
    }

    private IllegalArgumentException otherPlaceholder() {
        return new IllegalArgumentException(
                TableModeOptions.TABLE_NAME_FORMAT + " '" + format + "' has a placeholder other than " + TOPIC
                        + " and ${topic.table}; use one of these, or specify a fixed table name");
    }

    private static int dotOrEnd(String text, int from) {
        int dot = text.indexOf('.', from);
        return dot < 0 ? text.length() : dot;
    }

    private String problem(String topic, String result) {
        return TableModeOptions.TABLE_NAME_FORMAT + " '" + format + "' resolves to " + result + " for topic " + topic
                + "; a table name has the form table or schema.table. Quote a name that contains dots, as in \"" + TOPIC
                + "\"";
    }

    @Override
    public String toString() {
        return format;
    }
}
