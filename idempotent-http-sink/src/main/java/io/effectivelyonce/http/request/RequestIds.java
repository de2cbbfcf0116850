package io.effectivelyonce.http.request;

import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.IdempotencyConfig;
import io.effectivelyonce.http.config.IdempotencyOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventIdExtractor;
import io.effectivelyonce.sink.event.EventIdOptions;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/** The event ID and the idempotency key of a record. */
final class RequestIds {
    private final HttpSinkConfig config;
    private final IdempotencyConfig idempotency;
    private final boolean signed;
    private final EventIdExtractor ids;

    RequestIds(HttpSinkConfig config) {
        this.config = config;
        this.ids = config.eventId();
        this.idempotency = config.idempotency();
        this.signed = config.credentials().webhookPrefix().isPresent();
    }

    /**
     * The event ID; empty if none is needed, so that topics without IDs can be used.
     *
     * @throws RecordException if it is needed but missing
     */
    Optional<String> eventId(SinkRecord record) {
        return needsEventId() ? Optional.of(requiredEventId(record)) : Optional.empty();
    }

    boolean needsEventId() {
        return idempotency.enabled() || signed || config.deliveryTable().isPresent();
    }

    String requiredEventId(SinkRecord record) {
        return ids.require(record, config.onMissingId()).text();
    }

    /**
     * The idempotency key; empty if none is sent.
     *
     * @throws RecordException if the endpoint wouldn't accept it unchanged
     */
    Optional<String> idempotencyKey(Optional<String> eventId) {
        if (!idempotency.enabled() && !signed) {
            return Optional.empty();
        }
        String key = idempotency.prefix() + eventId.orElseThrow();
        if (key.length() > idempotency.maxLength()) {
            throw new RecordException(
                    "the idempotency key has " + key.length() + " characters, and the endpoint accepts at most "
                            + idempotency.maxLength() + " (" + IdempotencyOptions.MAX_LENGTH
                            + "); it is never truncated, because two keys could become the same. Use a shorter ID or prefix");
        }
        if (signed && key.indexOf('.') >= 0) {
            throw new RecordException("the event ID has a dot, which a signed webhook-id must not contain, because dots"
                    + " separate the parts of the signed text; set " + EventIdOptions.FROM + " to an ID without dots");
        }
        return Optional.of(key);
    }
}
