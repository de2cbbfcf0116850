package io.effectivelyonce.http.auth;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.httpcommon.StatusCodes;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** Options for credentials. They use the names of Confluent's sink where possible. */
public final class CredentialOptions {
    public static final String TYPE = "auth.type";
    public static final String USER = "connection.user";
    public static final String PASSWORD = "connection.password";
    public static final String BEARER_TOKEN = "bearer.token";
    public static final String API_KEY_NAME = "api.key.name";
    public static final String API_KEY = "api.key.value";
    public static final String FILE = "credentials.file";

    public static final String RENEW_ON = "oauth2.token.renew.on.status.codes";

    public static final String WEBHOOK_SECRETS = "webhook.secrets";
    public static final String WEBHOOK_PREFIX = "webhook.header.prefix";

    /** The options that the credentials file can contain. */
    public static final List<String> IN_FILE = List.of(
            USER,
            PASSWORD,
            BEARER_TOKEN,
            API_KEY,
            OAuthOptions.CLIENT_ID,
            OAuthOptions.CLIENT_SECRET,
            OAuthOptions.FIELDS,
            WEBHOOK_SECRETS,
            HmacConfig.SECRET);

    private CredentialOptions() {}

    public static void define(ConfigDef definitions) {
        credentials(new OptionGroup(definitions, "Credentials"));
        oauth(new OptionGroup(definitions, "OAuth 2"));
        webhooks(new OptionGroup(definitions, "Webhook signatures"));
        HmacConfig.define(new OptionGroup(definitions, "HMAC of the body"));
    }

    private static void credentials(OptionGroup group) {
        group.choice(
                        TYPE,
                        List.of("NONE", "BASIC", "BEARER", "API_KEY", "OAUTH2"),
                        Importance.HIGH,
                        "The authentication method. BASIC: connection.user and connection.password. BEARER:"
                                + " bearer.token. API_KEY: api.key.value in the api.key.name header. OAUTH2: a token that"
                                + " is fetched with client credentials or a refresh token, and renewed before it expires.")
                .text(USER, Importance.MEDIUM, "The user for auth.type=BASIC.")
                .password(PASSWORD, Importance.MEDIUM, "The password for connection.user.")
                .password(BEARER_TOKEN, Importance.MEDIUM, "The token for auth.type=BEARER.")
                .add(
                        API_KEY_NAME,
                        ConfigDef.Type.STRING,
                        "X-API-KEY",
                        null,
                        Importance.LOW,
                        "The header for auth.type=API_KEY.")
                .password(API_KEY, Importance.MEDIUM, "The key for auth.type=API_KEY.")
                .text(
                        FILE,
                        Importance.MEDIUM,
                        "A properties file on every worker that can override connection.user,"
                                + " connection.password, bearer.token, api.key.value, oauth2.client.id,"
                                + " oauth2.client.secret, oauth2.client.fields, webhook.secrets and hmac.secret. The sink"
                                + " reloads it when it changes.");
    }

    private static void oauth(OptionGroup group) {
        OAuthOptions.define(group);
        group.add(
                RENEW_ON,
                ConfigDef.Type.STRING,
                "401",
                StatusCodes.VALIDATOR,
                Importance.LOW,
                "The HTTP statuses that indicate an expired token and trigger its renewal. For a token"
                        + " without expires_in, 403 also does.");
    }

    private static void webhooks(OptionGroup group) {
        group.password(
                        WEBHOOK_SECRETS,
                        Importance.MEDIUM,
                        "Comma-separated secrets for Standard Webhooks (v1) signatures, each consisting of"
                                + " whsec_ and base64. To rotate a secret, list both the new and the old one. The event ID"
                                + " is sent as webhook-id.")
                .choice(
                        WEBHOOK_PREFIX,
                        List.of("webhook-", "svix-"),
                        Importance.LOW,
                        "The prefix of the signature headers. Older endpoints expect svix-.");
    }
}
