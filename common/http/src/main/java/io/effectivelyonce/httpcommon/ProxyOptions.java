package io.effectivelyonce.httpcommon;

import io.effectivelyonce.core.config.OptionGroup;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The options of an HTTP proxy, for which each plugin has its own names. */
public final class ProxyOptions {
    private ProxyOptions() {}

    /** Adds the options under these names. */
    public static void addTo(OptionGroup group, Map<HttpSetting, String> names) {
        group.text(
                        names.get(HttpSetting.PROXY_HOST),
                        Importance.LOW,
                        "The HTTP proxy host. If empty, the JVM's proxy settings apply.")
                .add(
                        names.get(HttpSetting.PROXY_PORT),
                        ConfigDef.Type.INT,
                        HttpSetting.PROXY_PORT.defaultValue(),
                        Range.between(1, 65_535),
                        Importance.LOW,
                        "The port of the HTTP proxy.")
                .text(
                        names.get(HttpSetting.PROXY_USERNAME),
                        Importance.LOW,
                        "The user name for basic authentication with the proxy.")
                .password(
                        names.get(HttpSetting.PROXY_PASSWORD),
                        Importance.LOW,
                        "The password for " + names.get(HttpSetting.PROXY_USERNAME) + ".");
    }
}
