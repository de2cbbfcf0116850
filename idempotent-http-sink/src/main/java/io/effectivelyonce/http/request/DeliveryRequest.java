package io.effectivelyonce.http.request;

import io.effectivelyonce.delivery.table.Request;
import io.effectivelyonce.http.config.RequestConfig;
import io.effectivelyonce.sink.event.Fingerprint;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The request for a record. It is the same for every attempt, because it depends only on the record and the
 * configuration. Tokens and signatures aren't part of it, because they are created for each attempt.
 */
public final class DeliveryRequest implements Request {
    private final String method;
    private final URI uri;
    private final List<Map.Entry<String, String>> headers;
    private final byte[] body;
    private final String eventId;
    private final Optional<String> idempotencyKey;
    private final Optional<Object> recordKey;
    private final Optional<OutcomeQuery> outcomeQuery;

    /**
     * @param headers the headers from the configuration and the record, including the idempotency key if it is sent in
     *     a header
     * @param body empty if the request has none; not copied
     * @param eventId identifies the event in the delivery table, in logs of outcomes and in webhook signatures; empty
     *     if records have none
     * @param idempotencyKey the key by which the endpoint recognises a repeated request, whether it is sent in a header
     *     or in the body
     * @param recordKey the record's key; empty if it has none. Requests with the same key are sent one after the other
     * @param outcomeQuery how to ask the endpoint whether it has processed the request
     */
    public DeliveryRequest(
            String method,
            URI uri,
            List<Map.Entry<String, String>> headers,
            byte[] body,
            String eventId,
            Optional<String> idempotencyKey,
            Optional<Object> recordKey,
            Optional<OutcomeQuery> outcomeQuery) {
        this.method = method;
        this.uri = uri;
        this.headers = List.copyOf(headers);
        this.body = body;
        this.eventId = eventId;
        this.idempotencyKey = idempotencyKey;
        this.recordKey = recordKey;
        this.outcomeQuery = outcomeQuery;
    }

    public String method() {
        return method;
    }

    /** Whether the method is idempotent. */
    @Override
    public boolean isIdempotent() {
        return RequestConfig.isIdempotent(method);
    }

    public URI uri() {
        return uri;
    }

    public List<Map.Entry<String, String>> headers() {
        return headers;
    }

    /** The bytes themselves, not a copy: don't change them. */
    @Override
    public byte[] body() {
        return body;
    }

    @Override
    public String eventId() {
        return eventId;
    }

    /** Headers don't count, because a producer's retry often has another trace ID. */
    @Override
    public long fingerprint() {
        return Fingerprint.of(List.of(method, uri.toString(), body));
    }

    public Optional<String> idempotencyKey() {
        return idempotencyKey;
    }

    /**
     * Whether an earlier attempt with this body had no idempotency key. A key contains the event ID, so a body without
     * that ID was sent before the option for the key was set.
     */
    @Override
    public boolean lacksKey(byte[] earlierBody) {
        // Neither body has the ID if it had to be escaped.
        return hasKeyOnlyInBody() && hasEventId(body) && !hasEventId(earlierBody);
    }

    /** A DELETE without a body can't carry a key that belongs into the body. */
    @Override
    public boolean omitsKey() {
        return body.length == 0 && hasKeyOnlyInBody();
    }

    private boolean hasKeyOnlyInBody() {
        return idempotencyKey.isPresent()
                && headers.stream().noneMatch(header -> header.getValue().contains(idempotencyKey.get()));
    }

    private boolean hasEventId(byte[] content) {
        return new String(content, StandardCharsets.UTF_8).contains(eventId);
    }

    @Override
    public Optional<Object> recordKey() {
        return recordKey;
    }

    public Optional<OutcomeQuery> outcomeQuery() {
        return outcomeQuery;
    }

    /**
     * The same request with the body of an earlier attempt, which may have been created with a different configuration.
     */
    public DeliveryRequest withBody(byte[] sent) {
        return new DeliveryRequest(method, uri, headers, sent, eventId, idempotencyKey, recordKey, outcomeQuery);
    }

    /**
     * Returns what is signed for a look-up or a probe; it is never sent. It has no body, and a new idempotency key,
     * because the endpoint might remember the event's key as delivered.
     */
    public DeliveryRequest forSigningQuery() {
        Optional<String> id = idempotencyKey.map(key -> UUID.randomUUID().toString());
        return new DeliveryRequest(method, uri, headers, new byte[0], eventId, id, recordKey, outcomeQuery);
    }

    /** Doesn't show the content, which has values of the record. */
    @Override
    public String toString() {
        return method + " request of an event";
    }
}
