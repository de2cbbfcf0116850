package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.delivery.config.AgeLimits;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.OnUnknown;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.delivery.template.FormatOptions;
import io.effectivelyonce.delivery.template.MustacheTemplate;
import io.effectivelyonce.http.auth.CredentialsConfig;
import io.effectivelyonce.http.config.RequestConfig.BodyFormat;
import io.effectivelyonce.http.config.RequestConfig.NullValues;
import io.effectivelyonce.http.template.UrlTemplate;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.httpcommon.HttpSettings;
import io.effectivelyonce.httpcommon.StatusCodes;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import io.effectivelyonce.sink.selector.DeleteTargetCheck;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.task.SinkOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigException;

/** The parsed and validated configuration of a connector. */
public final class HttpSinkConfig extends DeliveryConfig {

    private final Map<String, String> props;
    private final OptionValues values;

    /** @throws ConfigException naming the option, if a value is invalid or missing */
    public HttpSinkConfig(Map<String, String> configured) {
        this(configured, TaskPurpose.CONNECTOR);
    }

    public HttpSinkConfig(Map<String, String> configured, TaskPurpose purpose) {
        this(HttpSinkOptions.INSTANCE.parse(configured), purpose);
    }

    /** Creates a configuration that is only complete enough for validation's checks of the servers. */
    public HttpSinkConfig(AcceptedOptions accepted) {
        this(accepted.values());
    }

    HttpSinkConfig(OptionValues values) {
        this(values, TaskPurpose.CONNECTOR);
    }

    private HttpSinkConfig(OptionValues values, TaskPurpose purpose) {
        super(values, "http", purpose);
        this.values = values;
        this.props = values.configured();
    }

    /** Returns the text of all options that have placeholders. It may contain secrets. */
    public String templateTexts() {
        return TemplateOptions.withPlaceholders(values).stream()
                .map(values::text)
                .collect(Collectors.joining(" "));
    }

    public boolean acceptsShadowedFields() {
        return Risk.SHADOWED_FIELDS.isAcceptedIn(props);
    }

    public DeleteTargetCheck deleteTargets() {
        return new DeleteTargetCheck(props, "URL");
    }

    /** How long establishing a connection may take. */
    public Duration connectTimeout() {
        return values.getDuration(EndpointOptions.CONNECT_TIMEOUT);
    }

    @Override
    public Duration requestTimeout() {
        return values.getDuration(EndpointOptions.REQUEST_TIMEOUT);
    }

    /**
     * Without idempotency keys, the lease lasts until the request can no longer be in flight. With them, another task
     * may repeat the request earlier.
     */
    @Override
    public Duration lease() {
        return reliesOnKeys() ? SEND_WITHIN : SEND_WITHIN.plus(requestTimeout()).plus(RECORD_WITHIN);
    }

    @Override
    public Duration keyWindow() {
        return idempotency().window();
    }

    @Override
    public AgeLimits ageLimits() {
        boolean repeatable =
                deliveryTable().isEmpty() && RequestConfig.isIdempotent(values.text(RequestOptions.METHOD));
        return ageLimits(
                repeatable ? Optional.empty() : values.getTimeLimit(DeliveryOptions.KEY_WINDOW),
                DeliveryOptions.KEY_WINDOW);
    }

    @Override
    protected List<String> responseFields() {
        return values.getList(DeliveryOptions.RESPONSE_FIELDS);
    }

    public IdempotencyConfig idempotency() {
        return new IdempotencyConfig(
                values.text(IdempotencyOptions.HEADER),
                values.text(IdempotencyOptions.BODY_FIELD),
                values.is(IdempotencyOptions.FORMAT, "quoted"),
                values.text(IdempotencyOptions.PREFIX),
                values.getInt(IdempotencyOptions.MAX_LENGTH),
                values.getDuration(DeliveryOptions.KEY_WINDOW));
    }

    /** Whether the endpoint recognises a repeated request. */
    @Override
    protected SinkOptions options() {
        return HttpSinkOptions.INSTANCE;
    }

    @Override
    public boolean reliesOnKeys() {
        return new HttpTraits(values).reliesOnKeys();
    }

    public Duration settlingTime() {
        return values.getDuration(TableOptions.RECONCILE_SETTLE);
    }

    /** Whether the URL depends on the record, so that status 404 may be caused by a single record. */
    public boolean urlDependsOnRecord() {
        return url(RequestOptions.URL).hasSelectors();
    }

    /** The URL to which the requests for records are sent. */
    public UrlTemplate url() {
        return url(RequestOptions.URL);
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
                MustacheTemplate.byOption(values, new FormatOptions(values)),
                values.text(RequestOptions.PREFIX) + (array ? "[" : ""),
                (array ? "]" : "") + values.text(RequestOptions.SUFFIX),
                valueFormat(),
                onNull(),
                reconciliation());
    }

    private ValueFormat valueFormat() {
        return new ValueFormat(
                /* compactMaps= */ true,
                values.is(RequestOptions.DATES, "numeric"),
                UnavailableValue.of(values),
                values.is(RequestOptions.DECIMALS, "base64"),
                /* repeatable= */ true);
    }

    private NullValues onNull() {
        if (values.isSet(RequestOptions.ON_NULL)) {
            return values.getChoice(RequestOptions.ON_NULL, NullValues.class);
        }
        // The other methods change a resource, which a tombstone may be meant to delete.
        return values.is(RequestOptions.METHOD, "POST") ? NullValues.LOG : NullValues.FAIL;
    }

    private Optional<ReconcileConfig> reconciliation() {
        return onUnknown() == OnUnknown.RECONCILE
                ? Optional.of(new ReconcileConfig(
                        url(TableOptions.RECONCILE_URL),
                        StatusCodes.parse(values.text(TableOptions.RECONCILE_STATUSES)),
                        RecordTemplate.parse(values.text(TableOptions.RECONCILE_TEXT))))
                : Optional.empty();
    }

    /** The credentials for the endpoint. */
    public CredentialsConfig credentials() {
        return CredentialsConfig.of(values);
    }

    /**
     * TLS and proxy, for the endpoint and the token server. Reads the files that the options name.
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

    @Override
    public Duration maxRequestedPause() {
        return values.getDuration(RetryOptions.RETRY_AFTER_MAX);
    }

    public ResponseRules responseRules() {
        return new ResponseRules(
                ResponseRules.parse(values.text(DeliveryOptions.RULES)),
                StatusCodes.parse(values.text(RetryOptions.SUCCESS)),
                StatusCodes.parse(values.text(RetryOptions.RETRY)));
    }
}
