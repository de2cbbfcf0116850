package io.effectivelyonce.cli.advice;

import static io.effectivelyonce.cli.advice.Rule.adviseIf;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@link Rule rules} for secrets, and for TLS to PostgreSQL. */
final class SecurityRules {
    private static final String SECRET_OPTION =
            "(?i)(?!template\\.).*(password|\\.secrets?|bearer\\.token|api\\.key(\\.value)?"
                    + "|secret_access_key|keystore\\.key|auth\\.user\\.info|\\.authorization)";

    /** These options often hold harmless values, so they count only if the value names a secret. */
    private static final String MIXED_OPTION = ".*sasl\\.jaas\\.config|headers|oauth2\\.client\\.(fields|headers)";

    private static final String NAMES_SECRET = "(?is).*(password|secret|token|authorization|api-key)\\s*[=:].*";
    private static final Pattern POSTGRES_URL =
            Pattern.compile("(?s)(?:jdbc:(?:[\\w-]+:)?)?postgres(?:ql)?://([^/?]+)(.*)");
    private static final String SAME_MACHINE = "(?i)((localhost|127(\\.\\d+){3}|\\[?::1]?)(:\\d+)?(,|$))*";
    private static final String RISK =
            "another server could pose as the database; once the database has a certificate for"
                    + " its host name and the workers have the authority's FILE, ";

    private SecurityRules() {}

    static Optional<String> secrets(Settings settings) {
        List<String> visible = settings.connector().config().keySet().stream()
                .filter(option -> settings.has(option)
                        && !settings.connector().written(option).contains("${"))
                .filter(option -> option.matches(SECRET_OPTION)
                        || (option.matches(MIXED_OPTION)
                                && settings.connector().written(option).matches(NAMES_SECRET)))
                .sorted()
                .toList();
        return adviseIf(
                !visible.isEmpty(),
                "Connect's REST API and its config topic show the secret in " + String.join(" and ", visible)
                        + "; use a reference, as in docs/reference/deployment.md#secrets");
    }

    static Optional<String> tlsOfConnection(Settings settings) {
        return tlsOfUrl(settings, "connection.");
    }

    static Optional<String> tlsOfDeliveryTable(Settings sink) {
        return sink.has("delivery.table") ? tlsOfUrl(sink, "delivery.connection.") : Optional.empty();
    }

    static Optional<String> tlsOfDebezium(Settings source) {
        String prefix = source.has("driver.sslmode") ? "driver." : "database.";
        return tlsOfOptions(source, prefix)
                .filter(advice -> !source.is("database.hostname", SAME_MACHINE) && !hasFactory(source, "driver."));
    }

    /** A mode in the URL overrides the option, and the delivery table takes the driver's properties only in its URL. */
    private static Optional<String> tlsOfUrl(Settings settings, String prefix) {
        Matcher url = POSTGRES_URL.matcher(settings.value(prefix + "url"));
        if (!url.matches()
                || url.group(1).matches(SAME_MACHINE)
                || hasFactory(settings, prefix)
                || url.group(2).matches("(?is).*[?&](sslmode=verify-full|socketFactory=|sslfactory=).*")) {
            return Optional.empty();
        }
        boolean hasMode = url.group(2).contains("sslmode=");
        if (!hasMode
                && !settings.has(prefix + "sslmode")
                && (url.group(2).matches(".*[?&]ssl=true.*") || settings.is(prefix + "ssl", "true"))) {
            // The driver takes this for verify-full.
            return Optional.empty();
        }
        return hasMode || prefix.startsWith("delivery.")
                ? Optional.of(RISK + "give " + prefix + "url the parameters sslmode=verify-full&sslrootcert=FILE")
                : tlsOfOptions(settings, prefix);
    }

    private static Optional<String> tlsOfOptions(Settings settings, String prefix) {
        return adviseIf(
                !settings.is(prefix + "sslmode", "verify-full") && !hasFactory(settings, prefix),
                RISK + "set " + prefix + "sslmode=verify-full and " + prefix + "sslrootcert=FILE");
    }

    /** A factory, such as that of Cloud SQL, may check the server in a way that the options don't show. */
    private static boolean hasFactory(Settings settings, String prefix) {
        return Stream.of("socketFactory", "sslfactory").anyMatch(name -> settings.has(prefix + name));
    }
}
