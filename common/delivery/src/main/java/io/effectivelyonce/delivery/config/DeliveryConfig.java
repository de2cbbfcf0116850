package io.effectivelyonce.delivery.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.Limits;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.event.EventIdExtractor;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.task.SinkOptions;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/** The part of a validated configuration that specifies how requests are recorded, limited and retried. */
public abstract class DeliveryConfig {
    /** How long after the task has begun to claim an event its request may still be sent. */
    public static final Duration SEND_WITHIN = Duration.ofSeconds(10);

    /** How long writing a result may take. */
    protected static final Duration RECORD_WITHIN = Duration.ofSeconds(10);

    /** A task needs memory only for the requests in flight and for those that wait for them. */
    private static final long BUFFERED_BYTES = 16L * 1024 * 1024;

    private final OptionValues values;
    private final String name;
    private final TaskPurpose purpose;

    protected DeliveryConfig(OptionValues values, String defaultName) {
        this(values, defaultName, TaskPurpose.CONNECTOR);
    }

    protected DeliveryConfig(OptionValues values, String defaultName, TaskPurpose purpose) {
        this.values = values;
        this.purpose = purpose;
        this.name = values.configured().getOrDefault("name", defaultName);
    }

    /** The definitions of the sink's options. */
    protected abstract SinkOptions options();

    /** Whether the endpoint recognises a repeated request by its idempotency key. */
    public abstract boolean reliesOnKeys();

    /** How long the endpoint remembers an idempotency key. */
    public abstract Duration keyWindow();

    /** How long a request may take from its start to the last byte of the response. */
    public abstract Duration requestTimeout();

    /**
     * Whether an attempt is committed to the delivery table only just before its last step, because the endpoint does
     * nothing with an unfinished request.
     */
    public boolean claimsLate() {
        return false;
    }

    /** How long an attempt may take with all its steps. */
    public Duration maxAttempt() {
        return requestTimeout();
    }

    /** How long no other task can claim a request. */
    public abstract Duration lease();

    /** The longest pause that the endpoint can request. */
    public abstract Duration maxRequestedPause();

    public abstract AgeLimits ageLimits();

    /** What the delivery table keeps of the response to a successful request. */
    protected abstract List<String> responseFields();

    /** Adds the options for the age of records to the time for which this sink's endpoint remembers a key. */
    protected final AgeLimits ageLimits(Optional<Duration> window, String windowName) {
        return new AgeLimits(
                window,
                windowName,
                values.getTimeLimit(DeliveryOptions.MAX_AGE),
                deliveryTable().flatMap(table -> values.getTimeLimit(DeliveryOptions.RETENTION)),
                values.optional(TooOldBehavior.OPTION)
                        .map(word -> values.getChoice(TooOldBehavior.OPTION, TooOldBehavior.class))
                        .orElse(TooOldBehavior.FAIL));
    }

    /** The maximum number of requests that a task has in flight. */
    public int maxInFlight() {
        return values.getInt(DeliveryOptions.IN_FLIGHT);
    }

    /** The maximum number of requests that a task starts in a second; empty for no limit. */
    public OptionalDouble maxRequestsPerSecond() {
        double rate = values.getDouble(DeliveryOptions.RATE);
        return rate > 0 ? OptionalDouble.of(rate) : OptionalDouble.empty();
    }

    /** The connector's name. */
    public String name() {
        return name;
    }

    /** The delivery table; empty if requests aren't recorded. */
    public Optional<DeliveryTableConfig> deliveryTable() {
        String table = values.text(DeliveryOptions.TABLE);
        if (table.isEmpty()) {
            return Optional.empty();
        }

        return Optional.of(new DeliveryTableConfig(
                table,
                values.getBoolean(DeliveryOptions.CREATE),
                consumer(),
                values.text(DeliveryOptions.URL),
                values.text(DeliveryOptions.USER),
                values.text(DeliveryOptions.PASSWORD),
                responseFields(),
                resendsRejected()));
    }

    private boolean resendsRejected() {
        return switch (purpose) {
            case REPAIR, TEST -> true;
            case CONNECTOR, SKIP -> redrives() || values.getBoolean(DeliveryOptions.RESEND_REJECTED);
        };
    }

    /** The name under which events are recorded in the delivery table. */
    public String consumer() {
        return values.text(DeliveryOptions.CONSUMER);
    }

    /** Empty for a redrive and for the CLI, which send the events of another connector on purpose. */
    public Optional<StoredOptions> storedOptions() {
        return expectsOrder()
                ? Optional.of(new StoredOptions(options()::traits, values.configured()))
                : Optional.empty();
    }

    public boolean redrives() {
        return values.getBoolean(RedriveOptions.REDRIVE);
    }

    /** Whether the records come in the order of their topics, and not from a dead letter queue or from the CLI. */
    public boolean expectsOrder() {
        return !redrives() && !purpose.isDetached();
    }

    public boolean isOnUnknownSet() {
        return values.isSet(DeliveryOptions.ON_UNKNOWN);
    }

    public OnUnknown onUnknown() {
        String chosen = values.text(DeliveryOptions.ON_UNKNOWN);
        if (chosen.isEmpty()) {
            return deliveryTable().isPresent() ? OnUnknown.FAIL : OnUnknown.RESEND;
        }
        return values.getChoice(DeliveryOptions.ON_UNKNOWN, OnUnknown.class);
    }

    public EventIdExtractor eventId() {
        return EventIdOptions.extractor(values);
    }

    public Reaction onMissingId() {
        return EventIdOptions.onMissingId(values);
    }

    public RetryConfig retry() {
        return RetryConfig.of(values);
    }

    public Optional<Duration> recordTimeout() {
        return values.getTimeLimit(DeliveryOptions.RECORD_TIMEOUT);
    }

    public int maxErrorLength() {
        return values.getInt(DeliveryOptions.ERROR_LENGTH);
    }

    public Limits limits() {
        return Limits.of(values.getInt(DeliveryOptions.BUFFERED), BUFFERED_BYTES);
    }

    /** How often a record is tried before it is rejected; empty for no limit. */
    public OptionalInt maxAttempts() {
        int attempts = values.getInt(DeliveryOptions.MAX_ATTEMPTS);
        return attempts > 0 ? OptionalInt.of(attempts) : OptionalInt.empty();
    }
}
