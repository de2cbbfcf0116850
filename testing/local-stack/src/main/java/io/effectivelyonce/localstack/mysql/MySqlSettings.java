package io.effectivelyonce.localstack.mysql;

import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Settings of a MySQL or MariaDB server ({@code my.cnf}). */
public final class MySqlSettings {
    private final Map<String, String> settings = new LinkedHashMap<>();

    public MySqlSettings() {}

    /**
     * Sets one of the server's own settings and overrides the stack's default. The stack always sets addresses and
     * folders.
     */
    public MySqlSettings set(String name, Object value) {
        settings.put(name, value.toString());
        return this;
    }

    /** Offers TLS with these PEM files. Otherwise MySQL offers a self-signed certificate, and MariaDB 10 none. */
    public MySqlSettings tls(Path authority, Path certificate, Path key) {
        return set("ssl_ca", authority).set("ssl_cert", certificate).set("ssl_key", key);
    }

    public Map<String, String> settings() {
        return Collections.unmodifiableMap(settings);
    }
}
