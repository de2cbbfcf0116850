package io.effectivelyonce.http.config;

import io.effectivelyonce.database.DriverSettingsValidator;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.http.auth.CredentialsValidator;
import io.effectivelyonce.http.config.RequestConfig.BodyFormat;
import io.effectivelyonce.http.template.UrlTemplate;
import io.effectivelyonce.httpcommon.HeaderSyntax;
import io.effectivelyonce.httpcommon.HttpSettings;
import io.effectivelyonce.httpcommon.HttpSettingsValidator;
import io.effectivelyonce.sink.selector.RecordTemplate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Checks required choices and combinations of options, which the definitions of single options can't check. */
public final class ConfigValidator {
    private final Map<String, String> props;
    private final Map<String, String> problems = new LinkedHashMap<>();

    private ConfigValidator(Map<String, String> props) {
        this.props = props;
    }

    /**
     * The problems, by the option that causes them.
     *
     * @param props the configuration, without aliases
     */
    public static Map<String, String> problems(Map<String, String> props) {
        ConfigValidator validator = new ConfigValidator(props);
        if (props.containsKey(RequestOptions.URL)) { // otherwise its definition reports that it is missing
            validator.parse(RequestOptions.URL, UrlTemplate::parse);
        }
        if (validator.isSet(DeliveryOptions.RECONCILE_URL)) {
            validator.parse(DeliveryOptions.RECONCILE_URL, UrlTemplate::parse);
        }
        validator.body();
        validator.problems.putAll(TemplateOptions.problems(props));
        validator.headers();
        validator.idempotencyKey();
        validator.successes();
        validator.delivery();
        CredentialsValidator.problems(props).forEach(validator.problems::putIfAbsent);
        validator.tls();
        OtherSinkKeys.problems(props).forEach(validator.problems::putIfAbsent);
        return validator.problems;
    }

    private void parse(String option, Consumer<String> parser) {
        try {
            parser.accept(text(option));
        } catch (IllegalArgumentException e) {
            problems.put(option, e.getMessage());
        }
    }

    private void body() {
        BodyFormat format = format();
        if (!isSet(RequestOptions.BODY)) {
            return;
        }
        parse(RequestOptions.BODY, body -> BodyTemplates.parse(format, body));
        for (String option : List.of(RequestOptions.PREFIX, RequestOptions.SUFFIX)) {
            if (isSet(option)) {
                problems.put(
                        option,
                        "applies only if the body is the record's value; add the text to " + RequestOptions.BODY);
            }
        }
    }

    /** An unknown format is reported by the definition of the option. */
    private BodyFormat format() {
        String format = text(RequestOptions.BODY_FORMAT);
        return Arrays.stream(BodyFormat.values())
                .filter(each -> each.name().equalsIgnoreCase(format))
                .findFirst()
                .orElse(BodyFormat.JSON);
    }

    private void headers() {
        HeaderTemplates headers = HeaderTemplates.of(props);
        problems.putAll(headers.problems());
        if (headers.has("Authorization") && !text(CredentialOptions.TYPE).matches("(?i)|NONE")) {
            problems.put(
                    CredentialOptions.TYPE,
                    "sets the header Authorization, which is already in the headers; remove one of the two");
        }
        if (text(CredentialOptions.TYPE).equalsIgnoreCase("API_KEY")
                && headers.has(props.getOrDefault(CredentialOptions.API_KEY_NAME, "X-API-KEY"))) {
            problems.put(
                    CredentialOptions.API_KEY_NAME, "is already in the headers, with another value; remove it there");
        }
        String key = text(IdempotencyOptions.HEADER);
        if (!key.isEmpty() && headers.has(key)) {
            problems.put(IdempotencyOptions.HEADER, "is already in the headers, with another value; remove it there");
        }
    }

    private void idempotencyKey() {
        String header = text(IdempotencyOptions.HEADER);
        if (!header.isEmpty() && !HeaderSyntax.isName(header)) {
            problems.put(IdempotencyOptions.HEADER, "is not a valid header name");
        }
        if (isSet(IdempotencyOptions.BODY_FIELD) && format() == BodyFormat.STRING) {
            problems.put(
                    IdempotencyOptions.BODY_FIELD,
                    "needs a body with fields; set " + RequestOptions.BODY_FORMAT + "=json or form");
        }
        if (header.isEmpty()
                && !isSet(IdempotencyOptions.BODY_FIELD)
                && !isSet(CredentialOptions.WEBHOOK_SECRETS)
                && isSet(IdempotencyOptions.PREFIX)) {
            problems.put(
                    IdempotencyOptions.PREFIX,
                    "has no effect without a key; set " + IdempotencyOptions.HEADER + " to the header that the receiver"
                            + " documents");
        }
    }

    /** An empty list is valid only if rules define what a success is. */
    private void successes() {
        boolean none = text(RetryOptions.SUCCESS).replace(",", "").isBlank() && props.containsKey(RetryOptions.SUCCESS);
        if (none && !text(RetryOptions.RULES).toLowerCase(Locale.ROOT).contains("success:")) {
            problems.put(
                    RetryOptions.SUCCESS,
                    "is empty, so no request could ever succeed; remove it to use the default, or set "
                            + RetryOptions.RULES + "=success:200");
        }
    }

    private void delivery() {
        boolean table = isSet(DeliveryOptions.TABLE);
        String onUnknown = text(DeliveryOptions.ON_UNKNOWN).toLowerCase(Locale.ROOT);
        if (!table && !onUnknown.isEmpty() && !onUnknown.equals("resend")) {
            problems.put(
                    DeliveryOptions.ON_UNKNOWN,
                    "can only be " + onUnknown + " with a " + DeliveryOptions.TABLE
                            + ": without one, it is unknown after a crash which requests were sent");
        }
        if (table && !isSet(DeliveryOptions.URL)) {
            problems.put(DeliveryOptions.URL, "is required with " + DeliveryOptions.TABLE);
        } else if (!table && isSet(DeliveryOptions.URL)) {
            problems.put(DeliveryOptions.TABLE, "is required with " + DeliveryOptions.URL + ", as in deliveries");
        }
        if (isSet(DeliveryOptions.URL)) {
            new DriverSettingsValidator(DeliveryOptions.NAMES)
                    .urlProblem(text(DeliveryOptions.URL))
                    .ifPresent(problem -> problems.put(DeliveryOptions.URL, problem));
        }
        if (table) {
            parse(DeliveryOptions.TABLE, TableName::parse);
        }
        boolean reconciles = onUnknown.equals("reconcile");
        if (reconciles && !isSet(DeliveryOptions.RECONCILE_URL)) {
            problems.put(
                    DeliveryOptions.RECONCILE_URL, "is required with " + DeliveryOptions.ON_UNKNOWN + "=reconcile");
        } else if (!reconciles && isSet(DeliveryOptions.RECONCILE_URL)) {
            problems.putIfAbsent(
                    DeliveryOptions.ON_UNKNOWN,
                    "must be reconcile for " + DeliveryOptions.RECONCILE_URL + " to have an effect");
        }
        parse(DeliveryOptions.RECONCILE_TEXT, RecordTemplate::parse);
    }

    private void tls() {
        if (problems.containsKey(RequestOptions.URL)) {
            return;
        }
        HttpSettings settings = ClientOptions.settings(props);
        List<String> urls = List.of(text(RequestOptions.URL), text(CredentialOptions.TOKEN_URL));
        HttpSettingsValidator.problems(settings, RequestOptions.URL, urls).forEach(problems::putIfAbsent);
        if (problems.isEmpty()) {
            problems.putAll(HttpSettingsValidator.fileProblems(settings, urls));
        }
    }

    private boolean isSet(String option) {
        return !text(option).isEmpty();
    }

    private String text(String option) {
        return props.getOrDefault(option, "").trim();
    }
}
