package io.effectivelyonce.delivery.oauth;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import java.net.URI;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options for fetching tokens. They have Confluent's names where these exist. */
public final class OAuthOptions {
    public static final String TOKEN_URL = "oauth2.token.url";
    public static final String CLIENT_ID = "oauth2.client.id";
    public static final String CLIENT_SECRET = "oauth2.client.secret";
    public static final String SCOPE = "oauth2.client.scope";
    public static final String AUTH_MODE = "oauth2.client.auth.mode";
    public static final String RAW = "oauth2.client.auth.raw";
    public static final String FIELDS = "oauth2.client.fields";
    public static final String TOKEN_HEADERS = "oauth2.client.headers";
    public static final String TOKEN_HEADER_SEPARATOR = "oauth2.client.header.separator";
    public static final String TOKEN_PROPERTY = "oauth2.token.property";

    private OAuthOptions() {}

    public static void define(OptionGroup group) {
        group.text(
                        TOKEN_URL,
                        Importance.MEDIUM,
                        "The address for fetching tokens, such as https://login.example.com/oauth2/token.")
                .text(CLIENT_ID, Importance.MEDIUM, "The client's id at the token server.")
                .password(CLIENT_SECRET, Importance.MEDIUM, "The client's secret at the token server.")
                .text(
                        SCOPE,
                        Importance.LOW,
                        "The scope to request. Empty: none is sent. Confluent's connector sends 'any'.")
                .choice(
                        AUTH_MODE,
                        List.of("header", "url"),
                        Importance.LOW,
                        "How the client's id and secret are sent to the token server. header: with basic authentication. url: in the"
                                + " body, as client_id and client_secret.")
                .flag(
                        RAW,
                        Importance.LOW,
                        "Whether basic authentication uses the id and secret unchanged. By default they are"
                                + " form-encoded, which some token servers don't expect.")
                .password(
                        FIELDS,
                        Importance.LOW,
                        "Additional fields of the token request, such as"
                                + " audience=https://api.example.com&resource=mails. They are sent unchanged, so write"
                                + " a + in a value as %2B. With grant_type=refresh_token&refresh_token=TOKEN, a refresh"
                                + " token replaces the grant client_credentials. The sink stores no new refresh token,"
                                + " so the token server must accept the same one again.")
                .password(
                        TOKEN_HEADERS,
                        Importance.LOW,
                        "Additional headers of the token request, such as X-Tenant:shop|Accept:application/json.")
                .name(
                        TOKEN_HEADER_SEPARATOR,
                        "|",
                        Importance.LOW,
                        "The separator between the headers in oauth2.client.headers.")
                .name(
                        TOKEN_PROPERTY,
                        "access_token",
                        Importance.LOW,
                        "The field of the token server's response that contains the token.");
    }

    /** Checks the form of the address and of the headers. */
    public static void check(OptionValues values, OptionRules rules) {
        if (values.isSet(TOKEN_URL) && !isUrl(values.text(TOKEN_URL))) {
            rules.refuse(
                    TOKEN_URL,
                    "must start with http:// or https:// and name a host, without"
                            + " credentials, as in https://login.example.com/oauth2/token");
        }
        rules.parse(TOKEN_HEADERS, headers -> TokenHeaders.parse(headers, values.text(TOKEN_HEADER_SEPARATOR)));
    }

    private static boolean isUrl(String url) {
        try {
            URI uri = URI.create(url);
            return ("http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme()))
                    && uri.getHost() != null
                    && uri.getRawUserInfo() == null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
