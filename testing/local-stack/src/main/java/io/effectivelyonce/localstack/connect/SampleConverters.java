package io.effectivelyonce.localstack.connect;

import java.util.HashMap;
import java.util.Map;

/** The converters of the samples' worker, for the sinks of tests that don't depend on particular converters. */
public final class SampleConverters {
    private static final String STRINGS = "org.apache.kafka.connect.storage.StringConverter";

    private SampleConverters() {}

    /** Returns a mutable copy of the configuration, with each converter that it doesn't specify. */
    public static Map<String, String> addedTo(Map<String, String> config) {
        Map<String, String> whole = new HashMap<>(config);
        whole.putIfAbsent("key.converter", STRINGS);
        whole.putIfAbsent("header.converter", STRINGS);
        if (whole.putIfAbsent("value.converter", "org.apache.kafka.connect.json.JsonConverter") == null) {
            whole.put("value.converter.schemas.enable", "false");
        }
        return whole;
    }
}
