package io.effectivelyonce.http.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.http.auth.CredentialsConfig;
import io.effectivelyonce.http.config.RequestConfig.BodyFormat;
import io.effectivelyonce.http.config.RequestConfig.NullValues;
import io.effectivelyonce.http.template.UrlTemplate;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.httpcommon.HttpSettings;
import io.effectivelyonce.httpcommon.StatusCodes;
import io.effectivelyonce.sink.Limits;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.event.EventIdExtractor;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.selector.RecordTemplate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;

/** The parsed and validated configuration of a connector. */
public final class HttpSinkConfig {
    /** A task needs memory only for the requests in flight and for those that wait for them. */
    private static final long BUFFERED_BYTES = 16L * 1024 * 1024;

    private final Map<String, String> props;
    private final OptionValues values;
    private final String name;

    /** @throws ConfigException naming the option, if a value is invalid or missing */
    public HttpSinkConfig(Map<String, String> configured) {
        this(HttpSinkOptions.INSTANCE.parse(configured));
    }

    HttpSinkConfig(OptionValues values) {
        this.values = values;
        this.props = values.configured();
        this.name = props.getOrDefault("name", "http");
    }

    /** The connector's name. */
    public String name() {
        return name;
    }

    /** Returns the text of all options that have placeholders. It may contain secrets. */
    public String templateTexts() {
        return TemplateOptions.withPlaceholders().stream().map(values::text).collect(Collectors.joining(" "));
    }

    public ReceiverConfig receiver() {
        double rate = values.getDouble(ReceiverOptions.RATE);
        return new ReceiverConfig(
                values.getDuration(ReceiverOptions.CONNECT_TIMEOUT),
                values.getDuration(ReceiverOptions.REQUEST_TIMEOUT),
                values.getInt(ReceiverOptions.IN_FLIGHT),
                rate > 0 ? OptionalDouble.of(rate) : OptionalDouble.empty());
    }

    public IdempotencyConfig idempotency() {
        return new IdempotencyConfig(
                values.text(IdempotencyOptions.HEADER),
                values.text(IdempotencyOptions.BODY_FIELD),
                values.is(IdempotencyOptions.FORMAT, "quoted"),
                values.text(IdempotencyOptions.PREFIX),
                values.getInt(IdempotencyOptions.MAX_LENGTH),
                values.getDuration(IdempotencyOptions.WINDOW));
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
                values.optional(DeliveryOptions.CONSUMER).orElse(name),
                values.text(DeliveryOptions.URL),
                values.text(DeliveryOptions.USER),
                values.text(DeliveryOptions.PASSWORD),
                values.getList(DeliveryOptions.RESPONSE_FIELDS),
                redrives() || values.getBoolean(DeliveryOptions.RESEND_REJECTED)));
    }

    public boolean namesConsumer() {
        return !values.text(DeliveryOptions.CONSUMER).isEmpty();
    }

    public boolean redrives() {
        return values.getBoolean(RedriveOptions.REDRIVE);
    }

    /**
     * Whether the receiver recognises a repeated request. Receivers of webhooks are only advised to, so the user's
     * choice comes first.
     */
    public boolean reliesOnKeys() {
        return idempotency().enabled()
                || (credentials().webhookPrefix().isPresent()
                        && values.text(DeliveryOptions.ON_UNKNOWN).isEmpty());
    }

    public AgeLimits ageLimits() {
        boolean repeatable =
                deliveryTable().isEmpty() && RequestConfig.isIdempotent(values.text(RequestOptions.METHOD));
        return new AgeLimits(
                repeatable ? Optional.empty() : values.getTimeLimit(IdempotencyOptions.WINDOW),
                values.getTimeLimit(IdempotencyOptions.MAX_AGE),
                deliveryTable().flatMap(table -> values.getTimeLimit(DeliveryOptions.RETENTION)),
                values.optional(TooOldBehavior.OPTION)
                        .map(word -> values.getChoice(TooOldBehavior.OPTION, TooOldBehavior.class)));
    }

    public Duration settlingTime() {
        return values.getDuration(DeliveryOptions.RECONCILE_SETTLE);
    }

    public OnUnknown onUnknown() {
        String chosen = values.text(DeliveryOptions.ON_UNKNOWN);
        if (chosen.isEmpty()) {
            return deliveryTable().isPresent() ? OnUnknown.FAIL : OnUnknown.RESEND;
        }
        return values.getChoice(DeliveryOptions.ON_UNKNOWN, OnUnknown.class);
    }

    /** Whether the URL depends on the record, so that status 404 may be caused by a single record. */
    public boolean urlDependsOnRecord() {
        return url(RequestOptions.URL).hasSelectors();
    }

    private UrlTemplate url(String option) {
        return UrlTemplate.parse(values.text(option));
    }

    /** How the request for a record is built. */
    public RequestConfig request() {
        BodyFormat format = values.getChoice(RequestOptions.BODY_FORMAT, BodyFormat.class);

        boolean array = format == BodyFormat.JSON && values.getBoolean(RequestOptions.AS_ARRAY);
        return new RequestConfig(
                url(RequestOptions.URL),
                values.text(RequestOptions.METHOD),
                HeaderTemplates.of(props).headers(),
                format,
                values.optional(RequestOptions.BODY).map(template -> BodyTemplates.parse(format, template)),
                TemplateOptions.templates(values),
                values.text(RequestOptions.PREFIX) + (array ? "[" : ""),
                (array ? "]" : "") + values.text(RequestOptions.SUFFIX),
                new ValueFormat(
                        true,
                        values.is(RequestOptions.DATES, "numeric"),
                        UnavailableValue.of(values),
                        values.is(RequestOptions.DECIMALS, "base64"),
                        true),
                onNull(),
                reconciliation());
    }

    private NullValues onNull() {
        return values.is(RequestOptions.ON_NULL, "log")
                ? NullValues.IGNORE
                : values.getChoice(RequestOptions.ON_NULL, NullValues.class);
    }

    private Optional<ReconcileConfig> reconciliation() {
        return onUnknown() == OnUnknown.RECONCILE
                ? Optional.of(new ReconcileConfig(
                        url(DeliveryOptions.RECONCILE_URL),
                        StatusCodes.parse(values.text(DeliveryOptions.RECONCILE_STATUSES)),
                        RecordTemplate.parse(values.text(DeliveryOptions.RECONCILE_TEXT))))
                : Optional.empty();
    }

    public EventIdExtractor eventId() {
        return EventIdOptions.extractor(values);
    }

    public Reaction onMissingId() {
        return EventIdOptions.onMissingId(values);
    }

    /** The credentials for the receiver. */
    public CredentialsConfig credentials() {
        return CredentialsConfig.of(values);
    }

    /**
     * TLS and proxy, for the receiver and the token server. Reads the files that the options name.
     *
     * @throws ConfigException naming the option that can't be used
     */
    public HttpClientConfig client() {
        return new HttpClientConfig(clientSettings(), Map.of());
    }

    /** The same options as configured, before the files are read. */
    public HttpSettings clientSettings() {
        return ClientOptions.settings(props);
    }

    public RetryConfig retry() {
        return RetryConfig.of(values);
    }

    public Duration longestRequestedPause() {
        return values.getDuration(RetryOptions.RETRY_AFTER_MAX);
    }

    public Optional<Duration> recordTimeout() {
        return values.getTimeLimit(RetryOptions.RECORD_TIMEOUT);
    }

    public int maxErrorLength() {
        return values.getInt(RetryOptions.ERROR_LENGTH);
    }

    public ResponseRules answers() {
        return new ResponseRules(
                ResponseRules.parse(values.text(RetryOptions.RULES)),
                StatusCodes.parse(values.text(RetryOptions.SUCCESS)),
                StatusCodes.parse(values.text(RetryOptions.RETRY)));
    }

    public Limits limits() {
        return Limits.of(values.getInt(ReceiverOptions.BUFFERED), BUFFERED_BYTES);
    }
}
