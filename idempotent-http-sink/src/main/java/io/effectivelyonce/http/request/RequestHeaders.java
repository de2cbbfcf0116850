package io.effectivelyonce.http.request;

import io.effectivelyonce.delivery.template.ValueWriter;
import io.effectivelyonce.http.auth.CredentialsConfig;
import io.effectivelyonce.http.config.HeaderTemplate;
import io.effectivelyonce.http.config.IdempotencyConfig;
import io.effectivelyonce.http.config.RequestConfig;
import io.effectivelyonce.httpcommon.HeaderSyntax;
import io.effectivelyonce.sink.RecordException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/** The headers that are the same for every attempt. */
final class RequestHeaders {
    private static final String CONTENT_TYPE = "Content-Type";

    private final RequestConfig config;
    private final IdempotencyConfig idempotency;
    private final Optional<String> webhookPrefix;
    private final ValueWriter values;
    private final boolean hasContentType;

    RequestHeaders(
            RequestConfig config, IdempotencyConfig idempotency, CredentialsConfig credentials, ValueWriter values) {
        this.config = config;
        this.idempotency = idempotency;
        this.webhookPrefix = credentials.webhookPrefix();
        this.values = values;
        this.hasContentType =
                config.headers().stream().anyMatch(header -> header.name().equalsIgnoreCase(CONTENT_TYPE));
    }

    /**
     * The headers of a request.
     *
     * @param type the content type of the body; empty if there is no body
     */
    List<Map.Entry<String, String>> of(SinkRecord record, String type, Optional<String> key) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        for (HeaderTemplate header : config.headers()) {
            values.render(header.value(), record).ifPresent(value -> add(headers, header.name(), value));
        }
        if (!hasContentType && !type.isEmpty()) {
            headers.add(Map.entry(CONTENT_TYPE, type));
        }
        if (key.isPresent()) {
            if (!idempotency.header().isEmpty()) {
                add(headers, idempotency.header(), idempotency.quoted() ? quoted(key.get()) : key.get());
            }
            webhookPrefix.ifPresent(prefix -> add(headers, prefix + "id", key.get()));
        }
        return headers;
    }

    /** A string of RFC 9651. */
    private static String quoted(String key) {
        return '"' + key.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /**
     * Other characters would be sent as question marks, and spaces at the start or end would be lost, so two values
     * could become the same.
     */
    private static void add(List<Map.Entry<String, String>> headers, String name, String value) {
        if (!HeaderSyntax.isValue(value) || !value.equals(value.strip())) {
            throw new RecordException(
                    "the value for the header " + name
                            + " has a line break, a non-ASCII character, or a space at its start or end, which HTTP headers can't contain");
        }
        headers.add(Map.entry(name, value));
    }
}
