package io.effectivelyonce.http.auth;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.TextFile;
import io.effectivelyonce.delivery.oauth.CredentialsFile;
import io.effectivelyonce.delivery.oauth.OAuthOptions;
import io.effectivelyonce.httpcommon.HeaderSyntax;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Checks that the credentials for {@code auth.type} are set, and no others. */
public final class CredentialsValidator {
    /** The options that each type of credentials requires. The last option of each list is the secret. */
    private static final Map<AuthType, List<String>> REQUIRED = Map.of(
            AuthType.BASIC, List.of(CredentialOptions.USER, CredentialOptions.PASSWORD),
            AuthType.BEARER, List.of(CredentialOptions.BEARER_TOKEN),
            AuthType.API_KEY, List.of(CredentialOptions.API_KEY),
            AuthType.OAUTH2, List.of(OAuthOptions.TOKEN_URL, OAuthOptions.CLIENT_ID, OAuthOptions.CLIENT_SECRET));

    private final OptionValues values;
    private final OptionRules rules;

    /** The entries of the credentials file, which override the options. */
    private final Properties file;

    private CredentialsValidator(OptionValues values, OptionRules rules) {
        this.values = values;
        this.rules = rules;
        this.file = values.optional(CredentialOptions.FILE)
                .map(name -> readFile(name, rules))
                .orElseGet(Properties::new);
    }

    public static void check(OptionValues values, OptionRules rules) {
        CredentialsValidator validator = new CredentialsValidator(values, rules);
        if (rules.areValid(CredentialOptions.FILE)) {
            if (rules.areValid(CredentialOptions.TYPE)) {
                validator.checkType();
            }
            validator.checkFormats();
            validator.checkHmac();
        }
    }

    /**
     * Rejects an empty line for the webhook secrets in the credentials file. A running task waits for the secret
     * instead, because an unsigned request would be the worse mistake.
     */
    public static void checkWebhookLine(OptionValues values, OptionRules rules) {
        CredentialsValidator validator = new CredentialsValidator(values, rules);
        String option = CredentialOptions.WEBHOOK_SECRETS;
        if (validator.file.containsKey(option) && !validator.isSet(option)) {
            rules.refuse(
                    CredentialOptions.FILE,
                    "has an empty line for " + option + ", so the sink would wait for a secret and send nothing;"
                            + " fill in the secret, or remove that line");
        }
    }

    private static Properties readFile(String name, OptionRules rules) {
        try {
            Properties entries = CredentialsFile.read(Path.of(name));
            if (!CredentialOptions.IN_FILE.containsAll(entries.stringPropertyNames())) {
                rules.refuse(
                        CredentialOptions.FILE,
                        "has an entry that isn't one of " + String.join(", ", CredentialOptions.IN_FILE));
            }
            return entries;
        } catch (CharacterCodingException e) {
            rules.refuse(CredentialOptions.FILE, TextFile.NOT_UTF_8);
            return new Properties();
        } catch (IOException | IllegalArgumentException e) {
            rules.refuse(CredentialOptions.FILE, "must be a readable properties file on every worker");
            return new Properties();
        }
    }

    private void checkType() {
        AuthType chosen = values.getChoice(CredentialOptions.TYPE, AuthType.class);
        for (String option : REQUIRED.getOrDefault(chosen, List.of())) {
            if (!isSet(option)) {
                rules.refuse(option, "is required for " + CredentialOptions.TYPE + "=" + chosen);
            }
        }
        REQUIRED.forEach((type, options) -> {
            String secret = options.get(options.size() - 1);
            if (type != chosen && isSet(secret)) {
                rules.refuse(
                        secret,
                        "has no effect with " + CredentialOptions.TYPE + "=" + chosen + "; set it to " + type
                                + ", or remove this");
            }
        });
    }

    private void checkFormats() {
        OAuthOptions.check(values, rules);

        if (!HeaderSyntax.isName(values.text(CredentialOptions.API_KEY_NAME))) {
            rules.refuse(CredentialOptions.API_KEY_NAME, "is not a valid header name");
        }

        if (isSet(CredentialOptions.WEBHOOK_SECRETS)) {
            rules.parse(
                    CredentialOptions.WEBHOOK_SECRETS,
                    secrets -> WebhookSecrets.parse(file.getProperty(CredentialOptions.WEBHOOK_SECRETS, secrets)));
        }
    }

    private void checkHmac() {
        if (isSet(HmacConfig.SECRET) && !HeaderSyntax.isName(values.text(HmacConfig.HEADER))) {
            rules.refuse(
                    HmacConfig.HEADER,
                    "must specify the header for the signature with " + HmacConfig.SECRET
                            + ", as in X-Hub-Signature-256");
        }
        if (values.isSet(HmacConfig.HEADER) && !isSet(HmacConfig.SECRET)) {
            rules.refuse(HmacConfig.SECRET, "is required with " + HmacConfig.HEADER);
        }
        if (!HeaderSyntax.isValue(values.text(HmacConfig.PREFIX))) {
            rules.refuse(HmacConfig.PREFIX, "must be printable ASCII, as in sha256=");
        }
    }

    private boolean isSet(String option) {
        return !file.getProperty(option, values.text(option)).isBlank();
    }
}
