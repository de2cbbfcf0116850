package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.httpcommon.HttpSetting;
import io.effectivelyonce.httpcommon.HttpSettings;
import io.effectivelyonce.httpcommon.ProxyOptions;
import io.effectivelyonce.httpcommon.TlsOptions;
import java.util.EnumMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;

/** The options for TLS and a proxy, which apply to the endpoint and the token server. */
final class ClientOptions {
    private static final Map<HttpSetting, String> NAMES = new EnumMap<>(TlsOptions.names("https."));

    static {
        NAMES.putAll(Map.of(
                HttpSetting.PROXY_HOST, "http.proxy.host",
                HttpSetting.PROXY_PORT, "http.proxy.port",
                HttpSetting.PROXY_USERNAME, "http.proxy.user",
                HttpSetting.PROXY_PASSWORD, "http.proxy.password"));
    }

    private ClientOptions() {}

    static void define(ConfigDef definitions) {
        TlsOptions.addTo(new OptionGroup(definitions, "TLS"), NAMES);
        ProxyOptions.addTo(new OptionGroup(definitions, "Proxy"), NAMES);
    }

    /** The values that a connector's configuration has for these options. */
    static HttpSettings settings(Map<String, String> props) {
        return new HttpSettings(NAMES, props);
    }
}
