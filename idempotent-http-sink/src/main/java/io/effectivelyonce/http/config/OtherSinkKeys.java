package io.effectivelyonce.http.config;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.sink.ErrorTolerance;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates the options of Confluent's and Aiven's HTTP sinks that this connector doesn't have. A value is accepted if
 * it doesn't affect requests, or if it matches this connector's fixed behaviour. Any other value is rejected with a
 * suggested fix, because Connect would silently ignore it.
 */
final class OtherSinkKeys {
    private static final String AUTHORIZATION_TYPE = "http.authorization.type";

    private static final String DEAD_LETTERS = "set " + ErrorTolerance.QUEUE_OPTIONS + ", which loses no records";
    private static final String NO_RESPONSE_TOPIC =
            "responses are not published; query the endpoint, or let it call a webhook";
    private static final String NO_BATCHES =
            "each record is sent in its own request, because an idempotency key covers one event";
    private static final String TEMPLATE = "use " + RequestOptions.BODY + ", or a transform";
    private static final String LITERAL_HOST =
            "the host is fixed and redirects are never followed, so records can't choose an address";
    private static final String STORES =
            "put the file on every worker, and set https.ssl.keystore.location or https.ssl.truststore.location";
    private static final String JVM = "the JVM's default is used";
    private static final String OTHER_GRANT =
            "specify the grant in " + OAuthOptions.FIELDS + ", as in grant_type=refresh_token&refresh_token=TOKEN";
    private static final String STANDARD_FIELDS = "the fields have their standard names";
    private static final String ONE_ENDPOINT = "use a separate connector for each endpoint, with ";

    /**
     * An {@code alias} gives another name for one of this sink's options. {@code ignored} takes the reason and then the
     * keys. {@code refused} takes the key, the fix, and then the values that are accepted all the same. {@code checked}
     * takes a function that returns the problem, if there is one.
     */
    static final ForeignOptions TABLE = new ForeignOptions(HttpSinkOptions.INSTANCE.keys())
            .alias("http.url", RequestOptions.URL)
            // In Aiven's sink, static means a header, which is read with the other headers.
            .alias(AUTHORIZATION_TYPE, CredentialOptions.TYPE, type -> type.equalsIgnoreCase("static") ? "NONE" : type)
            .alias("http.ssl.truststore.location", "https.ssl.truststore.location")
            .alias("http.ssl.truststore.password", "https.ssl.truststore.password")
            .alias("oauth2.access.token.url", OAuthOptions.TOKEN_URL)
            .alias("oauth2.client.authorization.mode", OAuthOptions.AUTH_MODE)
            .alias("oauth2.response.token.property", OAuthOptions.TOKEN_PROPERTY)
            .alias("decimal.format", RequestOptions.DECIMALS)
            .ignored("requests with the same key are always sent in order", "deletes.send.in.order")
            .ignored(
                    DeliveryOptions.MAX_ATTEMPTS + " limits the attempts of a record, and " + RetryConfig.TIMEOUT
                            + " the length of an outage",
                    "max.retries")
            .ignored("pauses double, with jitter", "retry.backoff.policy")
            .ignored("the sink itself decides how long to pause", "kafka.retry.backoff.ms")
            .ignored("each record is sent in its own request", "batch.separator")
            .ignored("each record is sent in its own request", "batch.seperator")
            .ignored("each record is sent in its own request", "batch.key.pattern")
            .ignored("there are no regular expressions to separate", "regex.separator")
            .ignored("there is no reporter; errors.tolerance decides about rejected records", "report.errors.as")
            .ignored("no license is needed", "confluent.license")
            .ignored("no license is stored", "confluent.topic.*")
            .ignored("there is no reporter", "reporter.*")
            .ignored("tokens are requested without a JWT", "oauth2.jwt.*")
            .refused("behavior.on.error", DEAD_LETTERS, "fail")
            .refused("reporter.error.topic.name", DEAD_LETTERS)
            .refused("reporter.result.topic.name", NO_RESPONSE_TOPIC)
            .refused("oauth2.jwt.enabled", "use auth.type=OAUTH2 with a client secret", "false")
            .refused("oauth2.flow.type", OTHER_GRANT, "client_credentials")
            .refused("oauth2.refresh.token", OTHER_GRANT)
            .refused("oauth2.query.params", "use " + OAuthOptions.FIELDS)
            .refused("oauth2.grant.type", OTHER_GRANT, "client_credentials")
            .refused("oauth2.request.grant.type.property", STANDARD_FIELDS, "grant_type")
            .refused("oauth2.request.client.id.property", STANDARD_FIELDS, "client_id")
            .refused("oauth2.request.client.secret.property", STANDARD_FIELDS, "client_secret")
            .refused("gcp.credentials.json", "use " + CredentialOptions.TYPE + "=BEARER with " + CredentialOptions.FILE)
            .refused(
                    "api.key.location",
                    "a key in the URL would appear in the logs of proxies and servers; send it in a header",
                    "header")
            .refused("regex.patterns", TEMPLATE)
            .refused("regex.replacements", TEMPLATE)
            .refused("batching.enabled", NO_BATCHES, "false")
            .checked("batch.max.size", OtherSinkKeys::batchSize)
            .refused("connection.disallow.local.ips", LITERAL_HOST, "false")
            .refused("connection.disallow.private.ips", LITERAL_HOST, "false")
            .refused("connection.disallow.class.e.ips", LITERAL_HOST, "false")
            .refused("connection.disallow.cidr.ranges", LITERAL_HOST)
            .refused("connection.allow.cidr.ranges", LITERAL_HOST)
            .refused(
                    "https.host.verifier.enabled",
                    "use the host name in the certificate, or trust the certificate with https.ssl.truststore.location",
                    "true")
            .refused("https.ssl.protocol", "set https.ssl.enabled.protocols", "tls", "tlsv1.3")
            .refused("https.ssl.provider", JVM)
            .refused("https.ssl.keymanager.algorithm", JVM, "sunx509")
            .refused("https.ssl.trustmanager.algorithm", JVM, "pkix")
            .refused("https.ssl.secure.random.implementation", JVM)
            .refused("https.ssl.engine.factory.class", JVM)
            .refused("https.ssl.keystorefile", STORES)
            .refused("https.ssl.truststorefile", STORES)
            .refused("http.ssl.trust.all.certs", "set https.ssl.truststore.location", "false")
            .refused("csfle.enabled", "let the converter decrypt fields", "false")
            .refused("http.api.base.url", ONE_ENDPOINT + RequestOptions.URL)
            .refused("apis.num", ONE_ENDPOINT + RequestOptions.URL)
            .checked("http.timeout", OtherSinkKeys::seconds)
            .checked(LensesKeys.PREFIX + "*", LensesKeys::problem);

    /**
     * The second version of Confluent's sink supports several endpoints in one connector: {@code api1.http.api.path}.
     */
    private static final Pattern NUMBERED = Pattern.compile("api\\d+\\.(.+)");

    private static final Map<String, String> INSTEAD_OF_NUMBERED = Map.of(
            "http.api.path", RequestOptions.URL,
            "topics", "topics",
            "http.request.method", RequestOptions.METHOD,
            "http.request.headers", RequestOptions.HEADERS,
            "http.request.parameters", RequestOptions.URL,
            "http.path.parameters", RequestOptions.URL,
            "http.request.body", RequestOptions.BODY,
            "forward.kafka.headers", RequestOptions.HEADERS + " with ${header.NAME?} for each record header to send",
            "behavior.on.null.values", RequestOptions.ON_NULL,
            "retry.on.status.codes", RetryOptions.RETRY);

    private OtherSinkKeys() {}

    static boolean isNumbered(String key) {
        return NUMBERED.matcher(key).matches();
    }

    /** Checks the rules that the table of keys can't express. */
    static void check(OptionValues values, OptionRules rules) {
        values.configured().forEach((key, value) -> {
            Matcher numbered = NUMBERED.matcher(key);
            if (numbered.matches()) {
                String instead = INSTEAD_OF_NUMBERED.getOrDefault(numbered.group(1), "the option without the number");
                ForeignOptions.whyUnsupported(value, ONE_ENDPOINT + instead).ifPresent(why -> rules.report(key, why));
            }
        });
        if (values.is(AUTHORIZATION_TYPE, "static") && !values.isConfigured(HeaderTemplates.AUTHORIZATION)) {
            rules.refuse(HeaderTemplates.AUTHORIZATION, "is required with " + AUTHORIZATION_TYPE + "=static");
        }
    }

    private static Optional<String> batchSize(String key, Map<String, String> props) {
        return props.getOrDefault("batching.enabled", "").trim().equalsIgnoreCase("false")
                ? Optional.empty()
                : ForeignOptions.whyUnsupported(props.get(key), NO_BATCHES, "1");
    }

    private static Optional<String> seconds(String key, Map<String, String> props) {
        String seconds = props.get(key).trim();
        return Optional.of("is in seconds; use " + EndpointOptions.REQUEST_TIMEOUT + ", which is in milliseconds"
                + (seconds.matches("\\d{1,6}") ? ": " + seconds + "000" : ""));
    }
}
