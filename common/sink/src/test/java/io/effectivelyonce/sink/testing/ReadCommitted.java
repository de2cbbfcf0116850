package io.effectivelyonce.sink.testing;

import io.effectivelyonce.sink.config.IsolationLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Supplies the isolation level and the converters that every sink must specify, for tests of other options. */
public final class ReadCommitted {
    private ReadCommitted() {}

    public static Map<String, String> addedTo(Map<String, String> config) {
        Map<String, String> whole = new HashMap<>(config);
        whole.putIfAbsent(IsolationLevel.OPTION, IsolationLevel.READ_COMMITTED);
        // Tests build their own records, so these converters never run.
        for (String part : List.of("key", "value", "header")) {
            whole.putIfAbsent(part + ".converter", "org.apache.kafka.connect.storage.StringConverter");
        }
        return whole;
    }
}
