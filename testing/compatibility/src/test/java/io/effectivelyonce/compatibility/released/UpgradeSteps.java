package io.effectivelyonce.compatibility.released;

import java.util.HashMap;
import java.util.Map;

/** The lines with which, according to the changelog, a sink of 0.16.0 keeps its behaviour. */
final class UpgradeSteps {
    private UpgradeSteps() {}

    /** Returns a copy with these lines. */
    static Map<String, String> takenFor(Map<String, String> released) {
        Map<String, String> config = new HashMap<>(released);
        config.putIfAbsent("consumer.override.isolation.level", "read_committed");
        if (config.containsKey("errors.deadletterqueue.topic.name")) {
            config.put("errors.deadletterqueue.context.headers.enable", "true");
        }
        if (config.containsKey("name")
                && config.getOrDefault("connection.url", "").startsWith("jdbc:")) {
            config.putIfAbsent("dedupe.consumer", config.get("name"));
        }
        if (config.containsKey("name") && config.containsKey("delivery.table")) {
            config.putIfAbsent("delivery.consumer", config.get("name"));
        }
        if (config.containsKey("statements")) {
            config.putIfAbsent("preserve.key.order", "false");
        }
        for (String key : released.keySet()) {
            if (key.matches("statements\\..+\\.sql")) {
                config.putIfAbsent(key.replaceFirst("sql$", "rows"), "any");
            }
        }
        boolean isHttp = config.containsKey("http.api.url") || config.containsKey("http.url");
        if (isHttp) {
            config.putIfAbsent("key.window.ms", "86400000");
            config.merge("accept.risks", "repeated-requests,literal-placeholders", (some, more) -> some + "," + more);
        }
        if (isHttp || config.containsKey("smtp.host")) {
            config.putIfAbsent("behavior.on.too.old", "apply");
            config.putIfAbsent("delivery.resend.rejected", "true");
            config.putIfAbsent("template.timezone", "UTC");
        }
        return config;
    }
}
