package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.filter.EventFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds likely mistakes in a valid configuration. */
final class ConfigWarnings {
    private ConfigWarnings() {}

    static List<String> of(OptionValues values) {
        JdbcSinkConfig config = JdbcSinkConfig.of(values);
        List<String> warnings = new ArrayList<>();
        aboutDefaultId(values).ifPresent(warnings::add);
        warnings.addAll(UnfilledPlaceholders.warnings(values));
        warnings.addAll(aboutIgnoredOptions(config, values));
        return warnings;
    }

    /** Warns if a sink without statements takes its IDs from the default header. The values may be invalid. */
    static Optional<String> aboutDefaultId(OptionValues values) {
        boolean hasStatements = values.isSet(StatementOptions.STATEMENTS)
                || (!TableModeOptions.isChosen(values)
                        && values.configured().keySet().stream()
                                .anyMatch(key -> key.startsWith(StatementOptions.STATEMENTS + ".")));
        boolean usesDefault =
                !hasStatements && values.is(DedupeOptions.MODE, "table") && !values.isConfigured(EventIdOptions.FROM);
        return usesDefault
                ? Optional.of(EventIdOptions.FROM
                        + " is not set, so a record without the header 'id' is invalid. Set it to header.id if that"
                        + " is right; for topics without IDs set " + EventIdOptions.FROM
                        + "=topic,partition,offset, with the additional options in"
                        + " docs/guides/migrating.md#from-another-jdbc-sink")
                : Optional.empty();
    }

    private static List<String> aboutIgnoredOptions(JdbcSinkConfig config, OptionValues values) {
        List<String> warnings = new ArrayList<>();
        if (config.table().isPresent()) {
            values.configured().keySet().stream()
                    .filter(key -> key.startsWith(StatementOptions.STATEMENTS + "."))
                    .forEach(key -> warnings.add(key + " has no effect in table mode; to run statements, list them in"
                            + " "
                            + StatementOptions.STATEMENTS + ", and remove the options of table mode"));
        }
        if (config.onUnmatched().isPresent() && values.isSet(EventFilter.IN)) {
            warnings.add(StatementOptions.ON_UNMATCHED + " has no effect on the records that " + EventFilter.IN
                    + " excludes, which are filtered");
        }
        EventIdOptions.placeholderWarning(values, DedupeOptions.CONSUMER).ifPresent(warnings::add);
        return warnings;
    }
}
