package io.effectivelyonce.http.testing;

import java.util.HashMap;
import java.util.Map;

/** Makes the choices about repeated requests that the sink requires, for tests of other subjects. */
public final class RequiredOptions {
    private RequiredOptions() {}

    /** Returns a copy of the configuration, whose own options take precedence. The tests' records are years old. */
    public static Map<String, String> addedTo(Map<String, String> options) {
        Map<String, String> config = new HashMap<>(options);
        config.putIfAbsent("key.window.ms", "86400000");
        config.putIfAbsent("behavior.on.too.old", "apply");
        config.putIfAbsent("accept.risks", "repeated-requests");
        if (config.containsKey("delivery.table") && !config.containsKey("webhook.secrets")) {
            config.putIfAbsent("behavior.on.unknown", "fail");
        }
        return config;
    }
}
