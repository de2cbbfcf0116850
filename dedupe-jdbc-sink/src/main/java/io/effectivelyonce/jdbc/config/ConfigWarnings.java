package io.effectivelyonce.jdbc.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds likely mistakes in a valid configuration. */
final class ConfigWarnings {
    private ConfigWarnings() {}

    static List<String> of(Map<String, String> props) {
        JdbcSinkConfig config = JdbcSinkConfig.of(props);
        List<String> warnings = new ArrayList<>();
        if (config.table().isPresent() && config.claims().isPresent() && !props.containsKey(DedupeOptions.ID_FROM)) {
            warnings.add(DedupeOptions.ID_FROM
                    + " is not set, so a record without the header id is invalid. Set it to header.id if"
                    + " that is right; for topics without ids set " + DedupeOptions.ID_FROM
                    + "=topic,partition,offset");
        }
        return warnings;
    }
}
