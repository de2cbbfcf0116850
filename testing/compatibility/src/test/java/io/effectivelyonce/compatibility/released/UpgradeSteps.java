package io.effectivelyonce.compatibility.released;

import java.util.HashMap;
import java.util.Map;

/** The options that the changelog requires for the samples of the last release. */
final class UpgradeSteps {
    private UpgradeSteps() {}

    /** Returns a copy of the configuration with these options. */
    static Map<String, String> takenFor(Map<String, String> released) {
        Map<String, String> config = new HashMap<>(released);
        if (config.getOrDefault("statements.email.sql", "").contains(":event.id")) {
            config.put("statements.email.rows", "any");
        }
        if (config.containsKey("webhook.secrets")) {
            config.put("behavior.on.unknown", "fail");
        }
        return config;
    }
}
