package io.effectivelyonce.mysql;

import io.effectivelyonce.database.DriverPlugins;
import io.effectivelyonce.database.SecretLeakingDriverOptions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides for each option of the MariaDB and MySQL drivers whether it is passed through, ignored or rejected. An option
 * that isn't listed here is rejected, unless a plugin of the driver, such as a socket factory, may read it. The drivers
 * ignore unknown options, so a misspelt TLS option would silently weaken the connection.
 */
final class MySqlDriverOptions {
    private static final String RECONNECTS =
            "the driver would continue a transaction on another connection; remove it, because the connector reconnects by itself";
    private static final String FILES = "the server could read the worker's files; remove it";

    /** The options that must be false, each with the reason. */
    private static final Map<String, String> UNSAFE = Map.of(
            "transactionReplay", RECONNECTS,
            "autoReconnect", RECONNECTS,
            "autoReconnectForPools", RECONNECTS,
            "useAffectedRows", "an update to equal values would look like one that found no row; remove it",
            "pool", "a closed connection would keep its locks and settings; remove it",
            "autoDeserialize", "the driver would create objects from stored bytes; remove it",
            "allowLocalInfile", FILES,
            "allowLoadLocalInfile", FILES,
            "allowUrlInLocalInfile", FILES);

    /**
     * These options are ignored, because the connector itself sets time zones, encodings, batching, transactions and
     * failover.
     */
    private static final List<String> IGNORED = List.of("""
            serverTimezone connectionTimeZone forceConnectionTimeZoneToSession timezone useTimezone preserveInstants
            useLegacyDatetimeCode useJDBCCompliantTimezoneShift zeroDateTimeBehavior sendFractionalSeconds yearIsDateType
            useUnicode characterEncoding characterSetResults connectionCollation charset tinyInt1isBit transformedBitIsBoolean
            rewriteBatchedStatements useBulkStmts useBulkStmtsForInserts allowMultiQueries maxAllowedPacket jdbcCompliantTruncation
            useServerPrepStmts cachePrepStmts prepStmtCacheSize prepStmtCacheSqlLimit useCursorFetch defaultFetchSize
            useLocalSessionState useLocalTransactionState elideSetAutoCommits autocommit transactionIsolation
            cacheResultSetMetadata cacheServerConfiguration maintainTimeStats useInformationSchema useMysqlMetadata
            nullCatalogMeansCurrent nullDatabaseMeansCurrent nullNamePatternMatchesAll useOldAliasMetadataBehavior
            failOverReadOnly maxReconnects retriesAllDown initialTimeout permitMysqlScheme""".split("\\s+"));

    /**
     * An option that is handed on to the driver, with its name in each of the two drivers. The name is empty if a
     * driver lacks the option.
     */
    private record Supported(String inMariaDb, String inOracle) {
        Supported(String inBoth) {
            this(inBoth, inBoth);
        }

        String nameIn(MySqlDriver driver) {
            return driver == MySqlDriver.MARIADB ? inMariaDb : inOracle;
        }

        boolean existsIn(MySqlDriver driver) {
            return !nameIn(driver).isEmpty();
        }
    }

    private static final List<Supported> SUPPORTED = List.of(
            new Supported("connectTimeout"),
            new Supported("socketTimeout"),
            new Supported("tcpKeepAlive"),
            new Supported("socketFactory"),
            new Supported("useCompression"),
            new Supported("sessionVariables"),
            new Supported("connectionAttributes"),
            new Supported("createDatabaseIfNotExist"),
            new Supported("allowPublicKeyRetrieval"),
            new Supported("fallbackToSystemTrustStore"),
            new Supported("fallbackToSystemKeyStore"),
            new Supported("serverRsaPublicKeyFile", "serverRSAPublicKeyFile"),
            new Supported("trustStore", "trustCertificateKeyStoreUrl"),
            new Supported("trustStoreType", "trustCertificateKeyStoreType"),
            new Supported("trustStorePassword", "trustCertificateKeyStorePassword"),
            new Supported("keyStore", "clientCertificateKeyStoreUrl"),
            new Supported("keyStoreType", "clientCertificateKeyStoreType"),
            new Supported("keyStorePassword", "clientCertificateKeyStorePassword"),
            new Supported("enabledSslProtocolSuites", "tlsVersions"),
            new Supported("enabledSslProtocolSuites", "enabledTLSProtocols"),
            new Supported("enabledSslCipherSuites", "tlsCiphersuites"),
            new Supported("serverSslCert", ""),
            new Supported("deferCertificateValidation", ""),
            new Supported("keyPassword", ""),
            new Supported("restrictedAuth", ""),
            new Supported("credentialType", ""),
            new Supported("disablePipeline", ""),
            new Supported("permitRedirect", ""),
            new Supported("", "defaultAuthenticationPlugin"),
            new Supported("", "disabledAuthenticationPlugins"),
            new Supported("", "authenticationPlugins"));

    private MySqlDriverOptions() {}

    /**
     * Returns the reason why the option is rejected, or empty if it is accepted.
     *
     * @param forPlugin whether a configured plugin of the driver may read an option that the driver doesn't know
     */
    static Optional<String> whyInvalid(MySqlDriver driver, String name, String value, boolean forPlugin) {
        Optional<String> disclosing = SecretLeakingDriverOptions.whyInvalid(name, value);
        if (disclosing.isPresent()) {
            return disclosing;
        }
        if (find(name, TlsMode.MODE_OPTIONS).isPresent()) {
            return refuseUnless(TlsMode.named(value).isPresent(), "it must be one of " + List.of(TlsMode.values()));
        }
        if (find(name, TlsMode.SWITCHES).isPresent()) {
            return refuseUnless(value.matches("(?i)true|false"), "it must be true or false");
        }
        Optional<String> unsafe = find(name, UNSAFE.keySet());
        if (unsafe.isPresent()) {
            return refuseUnless(value.equalsIgnoreCase("false"), UNSAFE.get(unsafe.get()));
        }
        Optional<Supported> supported = findSupported(name);
        if (supported.isEmpty()) {
            return refuseUnless(
                    find(name, IGNORED).isPresent() || (forPlugin && isUnknown(driver, name)),
                    "the connector knows no such option for MySQL or MariaDB; " + DriverPlugins.FIX);
        }
        if (supported.get().nameIn(driver).endsWith("Timeout")) {
            return refuseUnless(value.matches("\\d{1,9}"), "it must be a number of milliseconds");
        }
        return refuseUnless(
                supported.get().existsIn(driver),
                driver == MySqlDriver.MARIADB
                        ? "only Oracle's driver has it; add that driver to the plugin and start the URL with jdbc:mysql:"
                        : "only MariaDB's driver has it; start the URL with jdbc:mariadb:");
    }

    /** Returns whether neither the connector nor the driver knows the option, so that only a plugin can read it. */
    private static boolean isUnknown(MySqlDriver driver, String name) {
        return findSupported(name).isEmpty()
                && Stream.of(IGNORED, UNSAFE.keySet(), TlsMode.MODE_OPTIONS, TlsMode.SWITCHES)
                        .allMatch(names -> find(name, names).isEmpty())
                && find(name, driver.optionNames()).isEmpty();
    }

    /** Returns the name under which the driver gets an accepted option, or empty if the option isn't handed on. */
    static Optional<String> nameForDriver(MySqlDriver driver, String name) {
        Optional<Supported> supported = findSupported(name);
        if (supported.isPresent()) {
            return Optional.of(supported.get().nameIn(driver));
        }
        return isUnknown(driver, name) ? Optional.of(name) : Optional.empty();
    }

    /** Finds an option by the name that it has in either driver. */
    private static Optional<Supported> findSupported(String name) {
        return SUPPORTED.stream()
                .filter(option -> option.inMariaDb().equalsIgnoreCase(name)
                        || option.inOracle().equalsIgnoreCase(name))
                .findFirst();
    }

    private static Optional<String> find(String name, Collection<String> names) {
        return names.stream().filter(name::equalsIgnoreCase).findFirst();
    }

    private static Optional<String> refuseUnless(boolean accepted, String why) {
        return accepted ? Optional.empty() : Optional.of(why);
    }
}
