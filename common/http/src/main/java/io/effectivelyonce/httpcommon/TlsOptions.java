package io.effectivelyonce.httpcommon;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.ParsingValidator;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Validator;

/** The TLS options. They have Kafka's names after a prefix of the plugin, as in Confluent's connectors. */
public final class TlsOptions {
    private static final Validator STORE_TYPES = ChoiceValidator.of("JKS", "PKCS12", "PEM");

    private TlsOptions() {}

    /** The names of the options under this prefix, such as {@code https.}. */
    public static Map<HttpSetting, String> names(String prefix) {
        return Map.ofEntries(
                Map.entry(HttpSetting.FINGERPRINT, prefix + "ca.fingerprint"),
                Map.entry(HttpSetting.TRUSTED_CERTIFICATES, prefix + "ssl.truststore.certificates"),
                Map.entry(HttpSetting.TRUST_STORE, prefix + "ssl.truststore.location"),
                Map.entry(HttpSetting.TRUST_STORE_PASSWORD, prefix + "ssl.truststore.password"),
                Map.entry(HttpSetting.TRUST_STORE_TYPE, prefix + "ssl.truststore.type"),
                Map.entry(HttpSetting.KEY_STORE, prefix + "ssl.keystore.location"),
                Map.entry(HttpSetting.KEY_STORE_PASSWORD, prefix + "ssl.keystore.password"),
                Map.entry(HttpSetting.KEY_STORE_TYPE, prefix + "ssl.keystore.type"),
                Map.entry(HttpSetting.KEY_PASSWORD, prefix + "ssl.key.password"),
                Map.entry(HttpSetting.CERTIFICATE_CHAIN, prefix + "ssl.keystore.certificate.chain"),
                Map.entry(HttpSetting.PRIVATE_KEY, prefix + "ssl.keystore.key"),
                Map.entry(HttpSetting.HOST_CHECK, prefix + "ssl.endpoint.identification.algorithm"),
                Map.entry(HttpSetting.PROTOCOLS, prefix + "ssl.enabled.protocols"),
                Map.entry(HttpSetting.CIPHER_SUITES, prefix + "ssl.cipher.suites"));
    }

    /** Adds the options under these names. */
    public static void addTo(OptionGroup group, Map<HttpSetting, String> names) {
        addTrust(group, names);
        addKey(group, names);
        group.add(
                        names.get(HttpSetting.HOST_CHECK),
                        ConfigDef.Type.STRING,
                        HttpSetting.HOST_CHECK.defaultValue(),
                        ChoiceValidator.of("https", ""),
                        Importance.LOW,
                        "Hostname verification. https: the certificate must match the host name. If empty, any"
                                + " trusted certificate is accepted.")
                .list(
                        names.get(HttpSetting.PROTOCOLS),
                        Importance.LOW,
                        "The enabled TLS versions, such as TLSv1.3,TLSv1.2; empty for the JVM's defaults.")
                .list(
                        names.get(HttpSetting.CIPHER_SUITES),
                        Importance.LOW,
                        "The enabled cipher suites; empty for the JVM's defaults.");
    }

    private static void addTrust(OptionGroup group, Map<HttpSetting, String> names) {
        group.add(
                        names.get(HttpSetting.FINGERPRINT),
                        ConfigDef.Type.STRING,
                        "",
                        ParsingValidator.of(
                                "a SHA-256 fingerprint in hexadecimal digits", FingerprintTrustManager::parse),
                        Importance.MEDIUM,
                        "The SHA-256 fingerprint of the certificate authority (CA), in hex with or without colons."
                                + " Use it instead of a truststore. The server must send the CA certificate.")
                .password(
                        names.get(HttpSetting.TRUSTED_CERTIFICATES),
                        Importance.MEDIUM,
                        "Trusted certificates in PEM format, instead of a file.")
                .text(
                        names.get(HttpSetting.TRUST_STORE),
                        Importance.MEDIUM,
                        "The truststore file, which must exist on every worker and is reloaded when it changes. If"
                                + " empty, the JVM's CAs are trusted.")
                .password(
                        names.get(HttpSetting.TRUST_STORE_PASSWORD),
                        Importance.LOW,
                        "The truststore password. Not used for PEM files.")
                .add(
                        names.get(HttpSetting.TRUST_STORE_TYPE),
                        ConfigDef.Type.STRING,
                        HttpSetting.TRUST_STORE_TYPE.defaultValue(),
                        STORE_TYPES,
                        Importance.LOW,
                        "The truststore format. JKS also reads PKCS12.");
    }

    private static void addKey(OptionGroup group, Map<HttpSetting, String> names) {
        group.text(
                        names.get(HttpSetting.KEY_STORE),
                        Importance.LOW,
                        "The keystore file with the client key and certificate for mutual TLS. It is reloaded when it"
                                + " changes.")
                .password(
                        names.get(HttpSetting.KEY_STORE_PASSWORD),
                        Importance.LOW,
                        "The keystore password. Not used for PEM files.")
                .add(
                        names.get(HttpSetting.KEY_STORE_TYPE),
                        ConfigDef.Type.STRING,
                        HttpSetting.KEY_STORE_TYPE.defaultValue(),
                        STORE_TYPES,
                        Importance.LOW,
                        "The keystore format. A PEM file contains the key and its certificates.")
                .password(
                        names.get(HttpSetting.KEY_PASSWORD),
                        Importance.LOW,
                        "The private key's password. Defaults to the keystore password.")
                .password(
                        names.get(HttpSetting.CERTIFICATE_CHAIN),
                        Importance.LOW,
                        "The client certificate chain in PEM format. Use it with " + names.get(HttpSetting.PRIVATE_KEY)
                                + " instead of a file.")
                .password(
                        names.get(HttpSetting.PRIVATE_KEY),
                        Importance.LOW,
                        "The client's private key in PEM format" + " (PKCS #8).");
    }
}
