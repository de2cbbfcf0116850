package io.effectivelyonce.httpcommon;

/**
 * The settings for requests: credentials, TLS and a proxy. Each plugin has its own names for these options, or leaves
 * some out.
 */
public enum HttpSetting {
    USERNAME(""),
    PASSWORD(""),
    /** Sent as {@code Authorization: ApiKey ...}, as Elasticsearch expects it. */
    API_KEY(""),
    BEARER_TOKEN(""),

    /** The SHA-256 fingerprint of the only CA to trust. */
    FINGERPRINT(""),
    /** Trusted certificates in PEM. */
    TRUSTED_CERTIFICATES(""),
    /** The file of trusted certificates. */
    TRUST_STORE(""),
    TRUST_STORE_PASSWORD(""),
    TRUST_STORE_TYPE("JKS"),
    /** The file with the client's own key and certificate. */
    KEY_STORE(""),
    KEY_STORE_PASSWORD(""),
    KEY_STORE_TYPE("JKS"),
    KEY_PASSWORD(""),
    /** The client's certificate and those that signed it, in PEM format. */
    CERTIFICATE_CHAIN(""),
    /** The client's key in PEM. */
    PRIVATE_KEY(""),
    /** Whether the certificate must match the host name: {@code https}, or empty if it needn't. */
    HOST_CHECK("https"),
    /** TLS versions, separated by commas; empty: those of the JVM. */
    PROTOCOLS(""),
    /** Cipher suites, separated by commas; empty: those of the JVM. */
    CIPHER_SUITES(""),

    PROXY_HOST(""),
    PROXY_PORT("8080"),
    PROXY_USERNAME(""),
    PROXY_PASSWORD("");

    private final String defaultValue;

    HttpSetting(String defaultValue) {
        this.defaultValue = defaultValue;
    }

    String defaultValue() {
        return defaultValue;
    }
}
