package io.effectivelyonce.database;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Rejects the driver options that read an environment variable, a system property, a file or a secret of the worker. An
 * error message could repeat the value, so anyone who may validate a connector could read it, whatever the config
 * providers allow.
 */
public final class SecretLeakingDriverOptions {
    private static final String PROVIDER = "take the value from a config provider instead";
    private static final String NO_PIPE = "connect through TCP instead";

    private record Rule(Pattern option, String reads, String fix) {
        Rule(String name, String value, String reads, String fix) {
            this(Pattern.compile("(?is)(" + name + ")=\\s*(" + value + ")\\s*"), reads, fix);
        }
    }

    private static final List<Rule> RULES = List.of(
            // These options belong to MariaDB's driver.
            new Rule("credentialType", "ENV|PROPERTY", "a variable or a system property", PROVIDER),
            new Rule("userKey|pwdKey", ".*", "a variable or a system property", PROVIDER),
            // These options belong to Oracle's MySQL driver, which opens any file as a named pipe.
            new Rule("socketFactory", ".*NamedPipeSocketFactory", "a file", NO_PIPE),
            new Rule("protocol", "pipe", "a file", NO_PIPE),
            new Rule("path|namedPipePath", ".*", "a file", NO_PIPE),
            new Rule("idTokenFile|ociConfigFile|ociConfigProfile", ".*", "a file", PROVIDER),
            // These options belong to PostgreSQL's driver.
            new Rule("service", ".*", "the file pg_service.conf", "specify the host and the database in the URL"),
            new Rule("sslfactoryarg", "(env|sys):.*", "a variable or a system property", PROVIDER),
            // This option belongs to Google's Cloud SQL socket factory.
            new Rule(
                    "cloudSqlGoogleCredentialsPath",
                    ".*",
                    "a file",
                    "set GOOGLE_APPLICATION_CREDENTIALS for the worker instead"),
            // These options belong to the AWS JDBC wrapper. It appends the property "database" to the URL, with any
            // options that the property contains.
            new Rule(
                    "secretsManagerSecretUsernameProperty",
                    "(?!.*user).*",
                    "any field of a secret",
                    "keep the user's name in a field whose name contains \"user\""),
            new Rule(
                    "database",
                    ".*[?&].*",
                    "options that name a variable or a file",
                    "specify the database in the" + " URL"));

    private SecretLeakingDriverOptions() {}

    /**
     * Returns the reason why the option is rejected, or empty if it can't disclose anything. The reason never contains
     * the value.
     */
    public static Optional<String> whyInvalid(String name, String value) {
        return RULES.stream()
                .filter(rule -> rule.option().matcher(name + "=" + value).matches())
                .findFirst()
                .map(rule -> "the driver would read " + rule.reads()
                        + " on the worker, which an error message could show; " + rule.fix());
    }
}
