package io.effectivelyonce.database;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The options with which a driver or a cloud's plugin reads a variable, a system property, a file or a secret of the worker and can
 * repeat it in an error message. Whoever may validate a connector could read those values, whatever the config providers allow.
 */
public final class DisclosingOptions {
    private static final String PROVIDER = "take the value from a config provider instead";
    private static final String NO_PIPE = "connect through TCP instead";

    private record Rule(Pattern option, String reads, String remedy) {
        Rule(String name, String value, String reads, String remedy) {
            this(Pattern.compile("(?is)(" + name + ")=\\s*(" + value + ")\\s*"), reads, remedy);
        }
    }

    private static final List<Rule> RULES = List.of(
            // MariaDB's driver
            new Rule("credentialType", "ENV|PROPERTY", "a variable or a system property", PROVIDER),
            new Rule("userKey|pwdKey", ".*", "a variable or a system property", PROVIDER),
            // Oracle's driver, which takes any file for a named pipe
            new Rule("socketFactory", ".*NamedPipeSocketFactory", "a file", NO_PIPE),
            new Rule("protocol", "pipe", "a file", NO_PIPE),
            new Rule("path|namedPipePath", ".*", "a file", NO_PIPE),
            new Rule("idTokenFile|ociConfigFile|ociConfigProfile", ".*", "a file", PROVIDER),
            // PostgreSQL's driver
            new Rule("service", ".*", "the file pg_service.conf", "name the host and the database in the URL"),
            new Rule("sslfactoryarg", "(env|sys):.*", "a variable or a system property", PROVIDER),
            // Google's socket factory
            new Rule(
                    "cloudSqlGoogleCredentialsPath",
                    ".*",
                    "a file",
                    "set GOOGLE_APPLICATION_CREDENTIALS for the worker instead"),
            // Amazon's wrapper, which also appends the property "database" to the URL, with any options in it
            new Rule(
                    "secretsManagerSecretUsernameProperty",
                    "(?!.*user).*",
                    "any field of a secret",
                    "keep the user's name in a field whose name contains \"user\""),
            new Rule("database", ".*[?&].*", "options that name a variable or a file", "name the database in the URL"));

    private DisclosingOptions() {}

    /** Why the option is refused; empty if it is none of these. The reason never contains the value. */
    public static Optional<String> refusal(String name, String value) {
        return RULES.stream()
                .filter(rule -> rule.option().matcher(name + "=" + value).matches())
                .findFirst()
                .map(rule -> "the driver would read " + rule.reads()
                        + " on the worker, which an error message could show; " + rule.remedy());
    }
}
