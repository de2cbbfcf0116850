package io.effectivelyonce.smtp.template;

import io.effectivelyonce.delivery.template.HeaderList;
import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.sink.selector.RecordTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.connect.sink.SinkRecord;

/** A custom header of an email. Its name comes only from the configuration. */
public record HeaderTemplate(String name, RecordTemplate value) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]{1,76}");

    /** The headers that the sink writes, and those that name recipients. */
    private static final Pattern RESERVED = Pattern.compile(
            "(?i)from|to|cc|bcc|reply-to|subject|date|message-id|mime-version|return-path|resent-.*|content-(type"
                    + "|transfer-encoding|disposition|length)");

    /**
     * Parses headers such as {@code X-Tenant:${tenant}|Auto-Submitted:auto-generated}.
     *
     * @throws IllegalArgumentException if they are invalid; the message contains no value, which may be a secret
     */
    public static List<HeaderTemplate> parse(String headers, String separator) {
        List<HeaderTemplate> parsed = new ArrayList<>();
        for (Map.Entry<String, String> header : HeaderList.split(headers, separator)) {
            String name = header.getKey();
            if (!NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "has a header without a valid name before a colon; write it as in Auto-Submitted:auto-generated"
                                + separator + "X-Order:${orderId}");
            }
            if (RESERVED.matcher(name).matches()) {
                throw new IllegalArgumentException("has the header " + name
                        + ", which only the sink can set; remove it, or use its own option, such as mail.reply.to");
            }
            parsed.add(new HeaderTemplate(name, RecordTemplate.parse(header.getValue())));
        }
        return parsed;
    }

    /** Returns the header's text for a record; empty if it is only an optional placeholder without a value. */
    public Optional<String> render(SinkRecord record, ValueWriter values) {
        return values.render(value, record)
                .map(text -> LinkHeaders.includes(name)
                        ? LinkHeaders.render(this, record, values)
                        : HeaderText.requireValid(text));
    }
}
