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
        group.text(TOKEN_URL, Importance.MEDIUM, "The token endpoint, such as https://login.example.com/oauth2/token.")
                .text(CLIENT_ID, Importance.MEDIUM, "The OAuth 2 client ID.")
                .password(CLIENT_SECRET, Importance.MEDIUM, "The OAuth 2 client secret.")
                .text(
                        SCOPE,
                        Importance.LOW,
                        "The scope to request. If empty, no scope is sent. Confluent's connector sends 'any'.")
                .choice(
                        AUTH_MODE,
                        List.of("header", "url"),
                        Importance.LOW,
                        "How the client ID and secret are sent to the token server. header: with basic"
                                + " authentication. url: in the body, as client_id and client_secret.")
                .flag(
                        RAW,
                        Importance.LOW,
                        "Whether basic authentication sends the client ID and secret without form encoding."
                                + " Enable it if the token server doesn't decode them.")
                .password(
                        FIELDS,
                        Importance.LOW,
                        "Additional fields for the token request, such as"
                                + " audience=https://api.example.com&resource=mails. They are sent unchanged, so write +"
                                + " in a value as %2B. To use a refresh token instead of the client_credentials grant, add"
                                + " grant_type=refresh_token&refresh_token=TOKEN. The sink never stores a new refresh"
                                + " token, so the token server must allow reuse.")
                .password(
                        TOKEN_HEADERS,
                        Importance.LOW,
                        "Additional headers for the token request, such as X-Tenant:shop|Accept:application/json.")
                .name(
                        TOKEN_HEADER_SEPARATOR,
                        "|",
                        Importance.LOW,
                        "The separator between the headers in oauth2.client.headers.")
                .name(
                        TOKEN_PROPERTY,
                        "access_token",
                        Importance.LOW,
                        "The field that contains the token in the token server's response.");
    }

    /** Checks the form of the address and of the headers. */
    public static void check(OptionValues values, OptionRules rules) {
        if (values.isSet(TOKEN_URL) && !isUrl(values.text(TOKEN_URL))) {
            rules.refuse(
                    TOKEN_URL,
                    "must start with http:// or https:// and a host, without credentials, as in"
                            + " https://login.example.com/oauth2/token");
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
