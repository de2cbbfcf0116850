package io.effectivelyonce.http.auth;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.delivery.oauth.CredentialsFile;
import io.effectivelyonce.delivery.oauth.OAuthConfig;
import io.effectivelyonce.httpcommon.StatusCodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;

/**
 * The credentials for the endpoint.
 *
 * @param secrets users, passwords, tokens and keys by option name
 * @param file a file whose entries override the secrets
 * @param apiKeyName the header of an API key
 * @param oauth how tokens are fetched
 * @param renewOn the response statuses that indicate that the token has expired
 * @param webhookPrefix the prefix of the signature headers; empty if requests aren't signed
 * @param hmac how the body alone is signed
 */
public record CredentialsConfig(
        AuthType type,
        Map<String, String> secrets,
        Optional<Path> file,
        String apiKeyName,
        Optional<OAuthConfig> oauth,
        StatusCodes renewOn,
        Optional<String> webhookPrefix,
        Optional<HmacConfig> hmac) {

    public static CredentialsConfig of(OptionValues values) {
        AuthType type = values.getChoice(CredentialOptions.TYPE, AuthType.class);
        Map<String, String> secrets = new HashMap<>();
        for (String option : CredentialOptions.IN_FILE) {
            secrets.put(option, values.text(option));
        }

        return new CredentialsConfig(
                type,
                secrets,
                values.optional(CredentialOptions.FILE).map(Path::of),
                values.text(CredentialOptions.API_KEY_NAME),
                type == AuthType.OAUTH2 ? Optional.of(OAuthConfig.of(values)) : Optional.empty(),
                StatusCodes.parse(values.text(CredentialOptions.RENEW_ON)),
                signs(values) ? Optional.of(values.text(CredentialOptions.WEBHOOK_PREFIX)) : Optional.empty(),
                HmacConfig.of(values));
    }

    /**
     * Returns whether the sink signs its requests as webhooks.
     *
     * @throws ConfigException if that depends on a credentials file that can't be read
     */
    public static boolean signs(OptionValues values) {
        String file = values.text(CredentialOptions.FILE);
        try {
            return values.isSet(CredentialOptions.WEBHOOK_SECRETS)
                    || (!file.isEmpty()
                            && CredentialsFile.read(Path.of(file)).containsKey(CredentialOptions.WEBHOOK_SECRETS));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException(
                    CredentialOptions.FILE + ": must be a readable properties file in UTF-8 on every worker");
        }
    }

    /** Doesn't show the secrets. */
    @Override
    public String toString() {
        return type + " credentials";
    }
}
