package io.effectivelyonce.smtp.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.delivery.config.AgeLimits;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.delivery.oauth.OAuthConfig;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.delivery.template.MustacheTemplate;
import io.effectivelyonce.httpcommon.HttpSettings;
import io.effectivelyonce.httpcommon.StatusCodes;
import io.effectivelyonce.sink.config.TaskPurpose;
import io.effectivelyonce.sink.task.SinkOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;

/** The parsed and validated configuration of a connector. */
public final class SmtpSinkConfig extends DeliveryConfig {
    /** The options with the templates of the body. */
    static final List<String> BODIES = List.of(Markup.TEXT.option(), Markup.HTML.option());

    /** What the delivery table's column {@code response} has of an email that was sent. */
    public static final String MESSAGE_ID_FIELD = "message_id";

    public static final String REPLY_FIELD = "reply";

    private final OptionValues values;

    /** @throws ConfigException naming the option, if a value is invalid or missing */
    public SmtpSinkConfig(Map<String, String> configured) {
        this(configured, TaskPurpose.CONNECTOR);
    }

    public SmtpSinkConfig(Map<String, String> configured, TaskPurpose purpose) {
        this(SmtpSinkOptions.INSTANCE.parse(configured), purpose);
    }

    /** Creates a configuration that is only complete enough for validation's checks of the servers. */
    public SmtpSinkConfig(AcceptedOptions accepted) {
        this(accepted.values(), TaskPurpose.CONNECTOR);
    }

    private SmtpSinkConfig(OptionValues values, TaskPurpose purpose) {
        super(values, "smtp", purpose);
        this.values = values;
    }

    /** Returns the values of the options, for those that describe the email. */
    public OptionValues values() {
        return values;
    }

    /** Returns the text of all options that have placeholders. It may contain secrets. */
    public String templateTexts() {
        return Stream.concat(MailOptions.withPlaceholders(values).stream(), MustacheTemplate.keys(values).stream())
                .map(values::text)
                .collect(Collectors.joining(" "));
    }

    public String host() {
        return values.text(ServerOptions.HOST);
    }

    public int port() {
        return values.getInt(ServerOptions.PORT);
    }

    /** The name in the sink's greeting; empty for the worker's host name. */
    public Optional<String> ehloName() {
        return values.optional(ServerOptions.EHLO_NAME);
    }

    public Security security() {
        return values.getChoice(ServerOptions.SECURITY, Security.class);
    }

    /** The settings for TLS, which apply to the SMTP server and the token server. */
    public HttpSettings tlsSettings() {
        return new HttpSettings(ServerOptions.TLS, values.configured());
    }

    /** The user, the password and the OAuth client, by the names of their options. */
    public Map<String, String> secrets() {
        return Stream.of(
                        ServerOptions.USER,
                        ServerOptions.PASSWORD,
                        OAuthOptions.CLIENT_ID,
                        OAuthOptions.CLIENT_SECRET,
                        OAuthOptions.FIELDS)
                .collect(Collectors.toMap(option -> option, values::text));
    }

    /** How tokens are fetched; empty if authentication needs none. */
    public Optional<OAuthConfig> oauth() {
        return values.isSet(OAuthOptions.TOKEN_URL) ? Optional.of(OAuthConfig.of(values)) : Optional.empty();
    }

    public ResponseRules rules() {
        return new ResponseRules(
                ResponseRules.parse(values.text(DeliveryOptions.RULES)), StatusCodes.parse(""), StatusCodes.parse(""));
    }

    /** How long the server may take to reply to the final dot. */
    public Duration finalReplyTimeout() {
        return values.getDuration(ServerOptions.FINAL_TIMEOUT);
    }

    @Override
    public Duration requestTimeout() {
        return values.getDuration(ServerOptions.TIMEOUT);
    }

    @Override
    public Duration maxAttempt() {
        return requestTimeout().plus(SEND_WITHIN).plus(finalReplyTimeout());
    }

    @Override
    public boolean claimsLate() {
        return true;
    }

    /** The lease is short, because an unknown email holds up its key so long after a crash. The sender renews it. */
    @Override
    public Duration lease() {
        return SEND_WITHIN.plus(RECORD_WITHIN);
    }

    @Override
    protected SinkOptions options() {
        return SmtpSinkOptions.INSTANCE;
    }

    @Override
    public boolean reliesOnKeys() {
        return false;
    }

    @Override
    public Duration keyWindow() {
        return Duration.ZERO;
    }

    /** SMTP has no way to ask for a pause of some length. */
    @Override
    public Duration maxRequestedPause() {
        return Duration.ZERO;
    }

    /** A record that is a little older than the table is usual on the first day, and no sign of a replay. */
    @Override
    public AgeLimits ageLimits() {
        return ageLimits(Optional.of(Duration.ofDays(1)), "a day");
    }

    @Override
    protected List<String> responseFields() {
        return List.of(MESSAGE_ID_FIELD, REPLY_FIELD);
    }
}
