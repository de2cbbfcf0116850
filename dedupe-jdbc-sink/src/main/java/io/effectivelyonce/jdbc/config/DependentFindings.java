package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.connector.AcceptedOptions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes validation findings that may only be a consequence of another invalid option. Validation substitutes the
 * default for each rejected option when it checks the database, and that default can cause findings of its own.
 */
public final class DependentFindings {
    /** Maps the prefix of a finding's option to the prefixes of the other options on which the finding depends. */
    private static final Map<String, List<String>> DEPENDENCIES = Map.of(
            "dedupe.table.", List.of("dedupe.table.", "dedupe.mode", "dedupe.retention.", "event.id."),
            "dedupe.retention.", List.of("dedupe."),
            "holds.", List.of("holds.", "dedupe.table.", "dedupe.mode", "event.id."),
            "offsets.", List.of("offsets."),
            "delete.", List.of("delete.mode"),
            "guard.", List.of("guard.", "delete.mode"),
            "version.", List.of("auto.evolve"),
            "soft.", List.of("auto.evolve"),
            "fields.", List.of("auto.evolve"),
            "previous.",
                    List.of(
                            "dedupe.",
                            "event.",
                            "table.",
                            "quote.",
                            "insert.",
                            "pk.",
                            "version.",
                            "delete.",
                            "key.",
                            "value.",
                            "header.",
                            "db."));

    private DependentFindings() {}

    /** Returns the findings that hold however the user corrects the rejected options. */
    public static Map<String, String> removeFrom(Map<String, String> findings, AcceptedOptions accepted) {
        Map<String, String> independent = new LinkedHashMap<>(findings);
        independent.keySet().removeAll(accepted.rejected());
        DEPENDENCIES.forEach((finding, options) -> {
            if (!accepted.areValid(options.toArray(String[]::new))) {
                independent.keySet().removeIf(option -> option.startsWith(finding));
            }
        });
        if (!accepted.areValid("holds.", "dedupe.", "event.id.", "topics")) {
            independent.remove(HoldOptions.PRESERVE_KEY_ORDER);
        }
        if (!knowsTables(accepted)) {
            independent.keySet().removeAll(TableModeOptions.ALL);
        }
        return independent;
    }

    /** An option of another sink may be meant to name or to create the tables. */
    private static boolean knowsTables(AcceptedOptions accepted) {
        return accepted.areValid("table.", "quote.", TableModeOptions.AUTO_CREATE, StatementOptions.STATEMENTS)
                && accepted.rejected().stream().noneMatch(OtherSinkKeys.TABLE::knows);
    }
}
