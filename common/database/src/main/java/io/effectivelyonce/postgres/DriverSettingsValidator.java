package io.effectivelyonce.postgres;

import io.effectivelyonce.core.config.NormalizingValidator;
import java.util.Optional;
import java.util.Properties;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * Finds problems in a JDBC URL or a property of the driver: credentials where the REST API shows them, and settings that would break the
 * atomicity of transactions. Messages never contain a value.
 */
public final class DriverSettingsValidator {
    private static final String PREFIX = "jdbc:postgresql:";

    /** Also accepts the URLs that psql and managed databases use. */
    public static final NormalizingValidator URL_SPELLINGS =
            url -> url.replaceFirst("(?i)^(jdbc:)?postgres(ql)?:(?=//)", PREFIX);

    private record Rule(PGProperty property, String only, String why) {
        boolean allows(String value) {
            return only.equalsIgnoreCase(value);
        }
    }

    private static final Rule[] RULES = {
        new Rule(
                PGProperty.REWRITE_BATCHED_INSERTS,
                "false",
                "it merges the inserts of different events, so that an invalid event can't be told from the others"),
        new Rule(PGProperty.AUTOSAVE, "never", "a failed statement must undo the whole transaction"),
        new Rule(PGProperty.READ_ONLY, "false", "the connector writes"),
        new Rule(
                PGProperty.DEFAULT_ROW_FETCH_SIZE,
                "0",
                "a statement that returns rows would stop after the first of them"),
        new Rule(
                PGProperty.ADAPTIVE_FETCH,
                "false",
                "it fetches rows in parts, so that a statement that returns rows would stop before its end"),
    };

    private final ConnectionOptionNames options;

    public DriverSettingsValidator(ConnectionOptionNames options) {
        this.options = options;
    }

    /** The problem with the JDBC URL, if there is one. */
    public Optional<String> urlProblem(String url) {
        if (!url.startsWith(PREFIX)) {
            return Optional.of(options.url() + " must start with " + PREFIX
                    + "; this connector works only with PostgreSQL and databases that use its protocol");
        }
        if (url.indexOf('@') >= 0 && url.indexOf('@') < hostsEnd(url)) {
            return Optional.of(credentials());
        }
        Properties parsed = Driver.parseURL(url, new Properties());
        if (parsed == null) {
            return Optional.of(
                    options.url() + " can't be read; it should look like jdbc:postgresql://host:5432/database");
        }
        for (PGProperty secret : new PGProperty[] {PGProperty.USER, PGProperty.PASSWORD, PGProperty.SSL_PASSWORD}) {
            if (parsed.getProperty(secret.getName()) != null) {
                return Optional.of(credentials());
            }
        }
        return parsed.stringPropertyNames().stream()
                .sorted()
                .flatMap(name -> refusal(name, parsed.getProperty(name)).stream()
                        .map(why -> options.url() + " sets " + name + ", which is refused: " + why))
                .findFirst();
    }

    /** The problem with a property of the driver, if there is one. */
    public Optional<String> propertyProblem(String property, String value) {
        return refusal(property, value).map(why -> options.driverPrefix() + property + " is refused: " + why);
    }

    /** The name of the database in a URL; if the URL has none, it is the role's name. Empty if the URL can't be read. */
    public static Optional<String> database(String url, String user) {
        return Optional.ofNullable(url.startsWith(PREFIX) ? Driver.parseURL(url, new Properties()) : null)
                .map(parsed -> parsed.getProperty(PGProperty.PG_DBNAME.getName(), user));
    }

    private static int hostsEnd(String url) {
        int end = url.indexOf('?');
        return end < 0 ? url.length() : end;
    }

    private String credentials() {
        return options.url() + " contains credentials, which the REST API would show; use " + options.user() + " and "
                + options.password();
    }

    private static Optional<String> refusal(String property, String value) {
        if (PGProperty.forName(property) == null) {
            return Optional.of("the PostgreSQL driver has no such property");
        }
        if (property.equals(PGProperty.PREFER_QUERY_MODE.getName()) && value.equalsIgnoreCase("simple")) {
            return Optional.of("it writes values into the text of statements, instead of sending them as parameters");
        }
        if (property.equals(PGProperty.REPLICATION.getName())) {
            return Optional.of("a replication connection can't write");
        }
        for (Rule rule : RULES) {
            if (property.equals(rule.property().getName()) && !rule.allows(value)) {
                return Optional.of(rule.why());
            }
        }
        return Optional.empty();
    }
}
