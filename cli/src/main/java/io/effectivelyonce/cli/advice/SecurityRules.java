package io.effectivelyonce.cli.advice;

import static io.effectivelyonce.cli.advice.Rule.adviseIf;

import io.effectivelyonce.cli.connect.Settings;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@link Rule rules} for secrets, and for TLS from Debezium to PostgreSQL and to mail servers. Each returns its
 * advice, or empty if the setting is safe. {@link Settings#is} matches an option's value against a regular expression.
 */
final class SecurityRules {
    private static final String SECRET_OPTION =
            "(?i)(?!template\\.).*(password|\\.secrets?|bearer\\.token|api\\.key(\\.value)?"
                    + "|secret_access_key|keystore\\.key|auth\\.user\\.info|\\.authorization)";

    /** These options often hold harmless values, so they count only if the value mentions a secret. */
    private static final String MIXED_OPTION = ".*sasl\\.jaas\\.config|headers|oauth2\\.client\\.(fields|headers)";

    private static final String NAMES_SECRET = "(?is).*(password|secret|token|authorization|api-key)\\s*[=:].*";
    /** Matches a list of loopback addresses, which need no TLS, and also an empty text. */
    private static final String SAME_MACHINE = "(?i)((localhost|127(\\.\\d+){3}|\\[?::1]?)(:\\d+)?(,|$))*";
    /** Begins an advice that a fix completes. FILE stands for the certificate of the authority. */
    private static final String IMPOSTOR_RISK =
            "another server could pose as the database; once the database has a certificate for"
                    + " its host name and the workers' owner has installed the CA certificate as FILE, ";

    /** The samples' factory asks the JVM's trust store, and reads no file. It checks nothing if TLS is off. */
    private static final String TRUST_STORE_FACTORY = "org.postgresql.ssl.DefaultJavaSSLFactory";

    private static final String TRUST_ALL_FACTORY = "org.postgresql.ssl.NonValidatingFactory";
    private static final String REMOVE_FACTORY =
            "remove the sslfactory, which accepts every certificate, and in the same change ";

    private SecurityRules() {}

    static Optional<String> secrets(Settings settings) {
        List<String> visible = settings.connector().config().keySet().stream()
                .filter(option -> settings.has(option) && !hasProviderReference(settings, option))
                .filter(option -> option.matches(SECRET_OPTION)
                        || (option.matches(MIXED_OPTION)
                                && settings.connector().written(option).matches(NAMES_SECRET)))
                .sorted()
                .toList();
        return adviseIf(
                !visible.isEmpty(),
                "Connect's REST API and its config topic show the secret in " + String.join(" and ", visible) + "; "
                        + (settings.lacksProviders() ? Rule.ASK_OWNER + "config.providers, and then " : "")
                        + "use a reference, as in docs/reference/deployment.md#secrets");
    }

    private static boolean hasProviderReference(Settings settings, String option) {
        return settings.connector().written(option).contains("${");
    }

    /** Debezium hands options with either prefix, {@code database.} or {@code driver.}, to the JDBC driver. */
    static Optional<String> tlsOfDebezium(Settings source) {
        String prefix = source.has("driver.sslmode") ? "driver." : "database.";
        if (source.is("database.hostname", SAME_MACHINE)) {
            return Optional.empty();
        }
        if (trustsAll(source, "database.") || trustsAll(source, "driver.")) {
            return Optional.of(IMPOSTOR_RISK + REMOVE_FACTORY + fixByOptions(prefix));
        }
        // With the JVM's trust store, verify-ca would accept a certificate that anybody can obtain.
        boolean trustsOnlyOwnCa = source.is(prefix + "sslmode", "verify-ca")
                && source.has(prefix + "sslrootcert")
                && !source.has(prefix + "sslfactory");
        if (source.is(prefix + "sslmode", "verify-full") || trustsOnlyOwnCa) {
            return Optional.empty();
        }
        if (source.value(prefix + "sslfactory").equals(TRUST_STORE_FACTORY)) {
            return Optional.of(IMPOSTOR_RISK + "set " + prefix + "sslmode=verify-full");
        }
        return adviseIf(
                !hasFactory(source, prefix) && !hasFactory(source, "driver."), IMPOSTOR_RISK + fixByOptions(prefix));
    }

    /** Following this advice too early loses no email, because emails wait while the server doesn't offer STARTTLS. */
    static Optional<String> tlsOfMailServer(Settings sink) {
        return adviseIf(
                sink.is("smtp.security", "none") && !sink.is("smtp.host", SAME_MACHINE),
                "emails cross the network in clear text; once the mail server offers STARTTLS on its port, with a"
                        + " certificate that the workers trust, set smtp.security=starttls");
    }

    private static String fixByOptions(String prefix) {
        return "set " + prefix + "sslmode=verify-full and " + prefix + "sslrootcert=FILE";
    }

    /** With this factory, even verify-full checks only the name in a certificate that anyone can have made. */
    private static boolean trustsAll(Settings settings, String prefix) {
        return settings.value(prefix + "sslfactory").equals(TRUST_ALL_FACTORY);
    }

    /** A factory, such as that of Cloud SQL, may check the server in a way that the options don't show. */
    private static boolean hasFactory(Settings settings, String prefix) {
        return Stream.of("socketFactory", "sslfactory").anyMatch(name -> settings.has(prefix + name));
    }
}
