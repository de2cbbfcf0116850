package io.effectivelyonce.outbox.header;

import io.effectivelyonce.outbox.json.JsonObjectReader;
import io.effectivelyonce.outbox.json.UnusableJsonException;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.Headers;

/**
 * Propagates the trace in which the row was written to the consumer of the event. The column contains a W3C
 * {@code traceparent}, a JSON object, or the properties that the Quarkus extension of Debezium writes, with
 * {@code traceparent} and {@code tracestate} among them. As the W3C specification requires, a malformed context is
 * ignored, so it doesn't make the row invalid.
 *
 * @param column the column; it may be missing or null
 */
public record TraceContextHeaders(String column) implements HeaderWriter {
    private static final String PARENT = "traceparent";
    private static final String STATE = "tracestate";

    /** Not reserved: a header of this name from another column takes precedence. */
    private static final String BAGGAGE = "baggage";

    /** The names of the headers. */
    public static final List<String> NAMES = List.of(PARENT, STATE);

    private static final String SHAPE = "xx-xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx-xxxxxxxxxxxxxxxx-xx";
    private static final int TRACE_ID_START = 3;
    private static final int SPAN_ID_START = 36;
    private static final String NO_TRACE = "0".repeat(32);
    private static final String NO_SPAN = "0".repeat(16);

    @Override
    public void write(HeaderContext event, Headers headers) {
        if (!event.row().has(column) || !(event.row().stored(column) instanceof String context)) {
            return;
        }
        if (isTraceParent(context)) {
            HeaderWriter.set(headers, PARENT, context, Schema.STRING_SCHEMA);
            return;
        }
        Properties properties = context.stripLeading().startsWith("{") ? members(context) : properties(context);
        String baggage = properties.getProperty(BAGGAGE);
        if (baggage != null && headers.lastWithName(BAGGAGE) == null) {
            HeaderWriter.set(headers, BAGGAGE, baggage, Schema.STRING_SCHEMA);
        }
        String parent = properties.getProperty(PARENT);
        if (parent != null && isTraceParent(parent)) {
            HeaderWriter.set(headers, PARENT, parent, Schema.STRING_SCHEMA);
            String state = properties.getProperty(STATE);
            if (state != null) {
                HeaderWriter.set(headers, STATE, state, Schema.STRING_SCHEMA);
            }
        }
    }

    /**
     * Whether the text consists of version, trace ID, span ID and flags. Future versions may have further parts after
     * them.
     */
    private static boolean isTraceParent(String text) {
        if (text.length() < SHAPE.length() || (text.length() > SHAPE.length() && text.charAt(SHAPE.length()) != '-')) {
            return false;
        }
        for (int i = 0; i < SHAPE.length(); i++) {
            char c = text.charAt(i);
            boolean hex = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
            if (SHAPE.charAt(i) == '-' ? c != '-' : !hex) {
                return false;
            }
        }
        // Version 00 has no further parts, version ff is forbidden, and so is an ID of zeros.
        boolean knownLength = text.length() == SHAPE.length() || !text.startsWith("00");
        return knownLength
                && !text.startsWith("ff")
                && !text.startsWith(NO_TRACE, TRACE_ID_START)
                && !text.startsWith(NO_SPAN, SPAN_ID_START);
    }

    private static Properties members(String json) {
        try {
            Properties members = new Properties();
            JsonObjectReader.of(json).forEach((name, member) -> {
                if (member.kind() == JsonObjectReader.Kind.TEXT) {
                    members.setProperty(name, member.text());
                }
            });
            return members;
        } catch (UnusableJsonException malformed) {
            return new Properties();
        }
    }

    private static Properties properties(String text) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text));
        } catch (IllegalArgumentException malformedEscape) {
            return new Properties();
        } catch (IOException e) {
            throw new UncheckedIOException("Reading from memory does not fail", e);
        }
        return properties;
    }
}
