package io.effectivelyonce.http.auth;

import io.effectivelyonce.httpcommon.HeaderSyntax;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Checks that the credentials for {@code auth.type} are set, and no others. */
public final class CredentialsValidator {
    private static final Map<AuthType, List<String>> REQUIRED = Map.of(
            AuthType.NONE, List.of(),
            AuthType.BASIC, List.of(CredentialOptions.USER, CredentialOptions.PASSWORD),
            AuthType.BEARER, List.of(CredentialOptions.BEARER_TOKEN),
            AuthType.API_KEY, List.of(CredentialOptions.API_KEY),
            AuthType.OAUTH2,
                    List.of(CredentialOptions.TOKEN_URL, CredentialOptions.CLIENT_ID, CredentialOptions.CLIENT_SECRET));

    private final Map<String, String> props;
    private final Map<String, String> problems = new TreeMap<>();
    private Properties file = new Properties();

    private CredentialsValidator(Map<String, String> props) {
        this.props = props;
    }

    public static Map<String, String> problems(Map<String, String> props) {
        CredentialsValidator validator = new CredentialsValidator(props);
        validator.readFile();
        if (validator.problems.isEmpty()) {
            validator.type();
            validator.headers();
            validator.webhooks();
            validator.hmac();
        }
        return validator.problems;
    }

    private void readFile() {
        String name = text(CredentialOptions.FILE);
        if (name.isEmpty()) {
            return;
        }
        try {
            file = CredentialsFile.read(Path.of(name));
        } catch (IOException | IllegalArgumentException e) {
            problems.put(CredentialOptions.FILE, "must be a readable properties file on every worker");
            return;
        }
        for (String entry : file.stringPropertyNames()) {
            if (!CredentialOptions.IN_FILE.contains(entry)) {
                problems.put(
                        CredentialOptions.FILE,
                        "has an entry that isn't one of " + String.join(", ", CredentialOptions.IN_FILE));
            }
        }
    }

    private void type() {
        String word = props.getOrDefault(CredentialOptions.TYPE, "NONE").trim();
        if (Arrays.stream(AuthType.values()).noneMatch(each -> each.name().equalsIgnoreCase(word))) {
            return; // reported by the definition of the option
        }
        AuthType type = AuthType.valueOf(word.toUpperCase(Locale.ROOT));
        for (String option : REQUIRED.get(type)) {
            if (!isSet(option)) {
                problems.put(option, "is required for " + CredentialOptions.TYPE + "=" + type);
            }
        }
        REQUIRED.forEach((other, options) -> {
            String first = options.isEmpty() ? "" : options.get(options.size() - 1);
            if (other != type && !first.isEmpty() && isSet(first)) {
                problems.put(
                        first,
                        "has no effect with " + CredentialOptions.TYPE + "=" + type + "; set it to " + other
                                + ", or remove this");
            }
        });
        String url = text(CredentialOptions.TOKEN_URL);
        if (!url.isEmpty() && !isUrl(url)) {
            problems.put(
                    CredentialOptions.TOKEN_URL,
                    "must start with http:// or https:// and name a host, without credentials, as in"
                            + " https://login.example.com/oauth2/token");
        }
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

    private void headers() {
        if (!HeaderSyntax.isName(
                props.getOrDefault(CredentialOptions.API_KEY_NAME, "x").trim())) {
            problems.put(CredentialOptions.API_KEY_NAME, "is not a valid header name");
        }
        try {
            TokenHeaders.parse(text(CredentialOptions.TOKEN_HEADERS), separator());
        } catch (IllegalArgumentException e) {
            problems.put(CredentialOptions.TOKEN_HEADERS, e.getMessage());
        }
    }

    private String separator() {
        return props.getOrDefault(CredentialOptions.TOKEN_HEADER_SEPARATOR, "|");
    }

    private void webhooks() {
        String secrets = file.getProperty(CredentialOptions.WEBHOOK_SECRETS, text(CredentialOptions.WEBHOOK_SECRETS));
        if (!secrets.isBlank()) {
            try {
                WebhookSecrets.parse(secrets);
            } catch (IllegalArgumentException e) {
                problems.put(CredentialOptions.WEBHOOK_SECRETS, e.getMessage());
            }
        }
    }

    private void hmac() {
        if (isSet(HmacConfig.SECRET) && !HeaderSyntax.isName(text(HmacConfig.HEADER))) {
            problems.put(
                    HmacConfig.HEADER,
                    "must name the header for the signature with " + HmacConfig.SECRET + ", as in X-Hub-Signature-256");
        }
        if (isSet(HmacConfig.HEADER) && !isSet(HmacConfig.SECRET)) {
            problems.put(HmacConfig.SECRET, "is required with " + HmacConfig.HEADER);
        }
        if (!HeaderSyntax.isValue(text(HmacConfig.PREFIX))) {
            problems.put(HmacConfig.PREFIX, "must be printable ASCII, as in sha256=");
        }
    }

    private boolean isSet(String option) {
        return !file.getProperty(option, text(option)).isBlank();
    }

    private String text(String option) {
        return props.getOrDefault(option, "").trim();
    }
}
