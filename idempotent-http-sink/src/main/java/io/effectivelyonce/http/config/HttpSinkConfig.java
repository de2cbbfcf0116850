package io.effectivelyonce.http.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.ChoiceValidator;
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
import io.effectivelyonce.sink.event.EventIdType;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.Selector;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigException;

/** The parsed and validated configuration of a connector. */
public final class HttpSinkConfig {
    /** Enough for the largest requests in flight and those that wait for them, within the 64 MB that a task may use. */
    private static final long BUFFERED_BYTES = 16L * 1024 * 1024;

    private final Map<String, String> props;
    private final AbstractConfig values;
    private final String name;

    /**
     * @throws ConfigException naming the option, if a value is invalid or missing
     */
    public HttpSinkConfig(Map<String, String> configured) {
        this.values = HttpSinkOptions.INSTANCE.parse(configured);
        this.props = values.originalsStrings();
        this.name = props.getOrDefault("name", "http");
    }

    /** The connector's name. */
    public String name() {
        return name;
    }

    public ReceiverConfig receiver() {
        double rate = values.getDouble(ReceiverOptions.RATE);
        return new ReceiverConfig(
                Duration.ofMillis(values.getInt(ReceiverOptions.CONNECT_TIMEOUT)),
                Duration.ofMillis(values.getInt(ReceiverOptions.REQUEST_TIMEOUT)),
                values.getInt(ReceiverOptions.IN_FLIGHT),
                rate > 0 ? OptionalDouble.of(rate) : OptionalDouble.empty());
    }

    public IdempotencyConfig idempotency() {
        return new IdempotencyConfig(
                values.getString(IdempotencyOptions.HEADER),
                values.getString(IdempotencyOptions.BODY_FIELD),
                values.getString(IdempotencyOptions.FORMAT).equalsIgnoreCase("quoted"),
                values.getString(IdempotencyOptions.PREFIX),
                values.getInt(IdempotencyOptions.MAX_LENGTH),
                Duration.ofMillis(values.getLong(IdempotencyOptions.WINDOW)));
    }

    /** The delivery table; empty if requests aren't recorded. */
    public Optional<DeliveryTableConfig> deliveryTable() {
        String table = values.getString(DeliveryOptions.TABLE);
        if (table.isEmpty()) {
            return Optional.empty();
        }
        String consumer = values.getString(DeliveryOptions.CONSUMER);
        return Optional.of(new DeliveryTableConfig(
                table,
                values.getBoolean(DeliveryOptions.CREATE),
                consumer.isEmpty() ? name : consumer,
                values.getString(DeliveryOptions.URL),
                values.getString(DeliveryOptions.USER),
                values.getPassword(DeliveryOptions.PASSWORD).value(),
                values.getList(DeliveryOptions.RESPONSE_FIELDS),
                redrives() || values.getBoolean(DeliveryOptions.RESEND_REJECTED)));
    }

    public boolean namesConsumer() {
        return !values.getString(DeliveryOptions.CONSUMER).isEmpty();
    }

    public boolean redrives() {
        return RedriveOptions.isEnabled(props);
    }

    /** Whether the receiver recognises a repeated request. Receivers of webhooks are only advised to, so the user's choice comes first. */
    public boolean reliesOnKeys() {
        return idempotency().enabled()
                || (credentials().webhookPrefix().isPresent()
                        && values.getString(DeliveryOptions.ON_UNKNOWN).isEmpty());
    }

    public AgeLimits ageLimits() {
        boolean repeatable = deliveryTable().isEmpty() && RequestConfig.isIdempotent(upper(RequestOptions.METHOD));
        return new AgeLimits(
                repeatable ? Optional.empty() : duration(IdempotencyOptions.WINDOW),
                duration(IdempotencyOptions.MAX_AGE),
                deliveryTable().flatMap(table -> duration(DeliveryOptions.RETENTION)),
                Optional.of(upper(TooOldBehavior.OPTION))
                        .filter(word -> !word.isEmpty())
                        .map(TooOldBehavior::valueOf));
    }

    public Duration settlingTime() {
        return Duration.ofMillis(values.getLong(DeliveryOptions.RECONCILE_SETTLE));
    }

    public OnUnknown onUnknown() {
        String chosen = values.getString(DeliveryOptions.ON_UNKNOWN);
        if (chosen.isEmpty()) {
            return deliveryTable().isPresent() ? OnUnknown.FAIL : OnUnknown.RESEND;
        }
        return ChoiceValidator.parse(OnUnknown.class, values, DeliveryOptions.ON_UNKNOWN);
    }

    /** Whether the URL depends on the record, so that status 404 may be caused by a single record. */
    public boolean urlDependsOnRecord() {
        return url(RequestOptions.URL).hasSelectors();
    }

    private UrlTemplate url(String option) {
        return UrlTemplate.parse(values.getPassword(option).value());
    }

    /** How the request for a record is built. */
    public RequestConfig request() {
        BodyFormat format = ChoiceValidator.parse(BodyFormat.class, values, RequestOptions.BODY_FORMAT);
        String template = values.getString(RequestOptions.BODY);
        boolean array = format == BodyFormat.JSON && values.getBoolean(RequestOptions.AS_ARRAY);
        return new RequestConfig(
                url(RequestOptions.URL),
                upper(RequestOptions.METHOD),
                HeaderTemplates.of(props).headers(),
                format,
                template.isEmpty() ? Optional.empty() : Optional.of(BodyTemplates.parse(format, template)),
                TemplateOptions.templates(values),
                values.getString(RequestOptions.PREFIX) + (array ? "[" : ""),
                (array ? "]" : "") + values.getString(RequestOptions.SUFFIX),
                new ValueFormat(
                        true,
                        upper(RequestOptions.DATES).equals("NUMERIC"),
                        new UnavailableValue(values.getString(RequestOptions.UNAVAILABLE), RequestOptions.UNAVAILABLE),
                        upper(RequestOptions.DECIMALS).equals("BASE64"),
                        true),
                onNull(),
                reconciliation());
    }

    private NullValues onNull() {
        String reaction = upper(RequestOptions.ON_NULL);
        return reaction.equals("LOG") ? NullValues.IGNORE : NullValues.valueOf(reaction);
    }

    private Optional<ReconcileConfig> reconciliation() {
        return onUnknown() == OnUnknown.RECONCILE
                ? Optional.of(new ReconcileConfig(
                        url(DeliveryOptions.RECONCILE_URL),
                        StatusCodes.parse(values.getString(DeliveryOptions.RECONCILE_STATUSES)),
                        RecordTemplate.parse(values.getString(DeliveryOptions.RECONCILE_TEXT))))
                : Optional.empty();
    }

    /** Extracts event ids. An empty option counts as not set, because without a selector all events would have the same id. */
    public EventIdExtractor eventId() {
        List<String> selectors = values.getList(IdempotencyOptions.ID_FROM);
        return new EventIdExtractor(
                (selectors.isEmpty() ? List.of(IdempotencyOptions.DEFAULT_ID) : selectors)
                        .stream().map(Selector::parse).toList(),
                EventIdType.of(values.getString(IdempotencyOptions.ID_TYPE)));
    }

    public Reaction onMissingId() {
        return ChoiceValidator.parse(Reaction.class, values, IdempotencyOptions.ON_MISSING_ID);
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

    private String upper(String option) {
        return values.getString(option).toUpperCase(Locale.ROOT);
    }

    public RetryConfig retry() {
        return RetryConfig.of(values);
    }

    public Duration longestRequestedPause() {
        return Duration.ofMillis(values.getLong(RetryOptions.RETRY_AFTER_MAX));
    }

    public Optional<Duration> recordTimeout() {
        return duration(RetryOptions.RECORD_TIMEOUT);
    }

    public int maxErrorLength() {
        return values.getInt(RetryOptions.ERROR_LENGTH);
    }

    public AnswerRules answers() {
        return new AnswerRules(
                AnswerRules.parse(values.getString(RetryOptions.RULES)),
                StatusCodes.parse(values.getString(RetryOptions.SUCCESS)),
                StatusCodes.parse(values.getString(RetryOptions.RETRY)));
    }

    public Limits limits() {
        return Limits.of(values.getInt(ReceiverOptions.BUFFERED), BUFFERED_BYTES);
    }

    /** Empty means forever. */
    private Optional<Duration> duration(String key) {
        return RetryConfig.limit(values.getLong(key));
    }
}
