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
                        "https: the certificate must match the host name. Empty: a trusted certificate may belong to another host.")
                .list(
                        names.get(HttpSetting.PROTOCOLS),
                        Importance.LOW,
                        "The TLS versions to offer, as in TLSv1.3,TLSv1.2. Empty: those of the JVM.")
                .list(
                        names.get(HttpSetting.CIPHER_SUITES),
                        Importance.LOW,
                        "The cipher suites to offer. Empty: those of the JVM.");
    }

    private static void addTrust(OptionGroup group, Map<HttpSetting, String> names) {
        group.add(
                        names.get(HttpSetting.FINGERPRINT),
                        ConfigDef.Type.STRING,
                        "",
                        ParsingValidator.of(
                                "a SHA-256 fingerprint in hexadecimal digits", FingerprintTrustManager::parse),
                        Importance.MEDIUM,
                        "The SHA-256 fingerprint of the certificate authority, in hexadecimal digits with or without"
                                + " colons. It replaces a trust store. The server must send that authority's"
                                + " certificate.")
                .password(
                        names.get(HttpSetting.TRUSTED_CERTIFICATES),
                        Importance.MEDIUM,
                        "The trusted certificates in PEM format, instead of a file.")
                .text(
                        names.get(HttpSetting.TRUST_STORE),
                        Importance.MEDIUM,
                        "The file of trusted certificates, on every worker; it is read again when it changes. By"
                                + " default the JVM's authorities are trusted.")
                .password(
                        names.get(HttpSetting.TRUST_STORE_PASSWORD),
                        Importance.LOW,
                        "The password of the trust store. A PEM file has none.")
                .add(
                        names.get(HttpSetting.TRUST_STORE_TYPE),
                        ConfigDef.Type.STRING,
                        HttpSetting.TRUST_STORE_TYPE.defaultValue(),
                        STORE_TYPES,
                        Importance.LOW,
                        "The format of the trust store. JKS reads PKCS12 as well.");
    }

    private static void addKey(OptionGroup group, Map<HttpSetting, String> names) {
        group.text(
                        names.get(HttpSetting.KEY_STORE),
                        Importance.LOW,
                        "The file with the client's key and certificate, if the server asks for one; it is read again when it changes.")
                .password(
                        names.get(HttpSetting.KEY_STORE_PASSWORD),
                        Importance.LOW,
                        "The password of the key store. A PEM file has none.")
                .add(
                        names.get(HttpSetting.KEY_STORE_TYPE),
                        ConfigDef.Type.STRING,
                        HttpSetting.KEY_STORE_TYPE.defaultValue(),
                        STORE_TYPES,
                        Importance.LOW,
                        "The format of the key store. A PEM file has the key and its certificates.")
                .password(
                        names.get(HttpSetting.KEY_PASSWORD),
                        Importance.LOW,
                        "The password of the client's key; by default that of the key store.")
                .password(
                        names.get(HttpSetting.CERTIFICATE_CHAIN),
                        Importance.LOW,
                        "The client's certificate and the certificates that signed it, in PEM format. Use it with "
                                + names.get(HttpSetting.PRIVATE_KEY) + " instead of a file.")
                .password(names.get(HttpSetting.PRIVATE_KEY), Importance.LOW, "The client's key in PEM (PKCS #8).");
    }
}
