package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.collision.OffsetScope;
import io.effectivelyonce.sink.collision.OffsetUse;
import java.util.List;

/** Lists the options by which the sink uses offsets as ids or as versions of documents. */
final class OffsetUses {
    private static final String INSTEAD = ", and name the index in " + DocumentOptions.INDEX;

    private OffsetUses() {}

    static List<OffsetUse> in(OptionValues values) {
        boolean ignoresKey = values.getBoolean(DocumentOptions.KEY_IGNORE);
        List<String> id =
                ignoresKey ? List.of("topic", "partition", "offset") : values.getList(DocumentOptions.ID_FROM);
        OffsetScope scope = id.contains("topic") ? OffsetScope.sameName() : indices(values);
        // If the id has the offset, each record has its own document, and no versions are compared.
        if (id.contains("offset")) {
            String option = ignoresKey ? DocumentOptions.KEY_IGNORE : DocumentOptions.ID_FROM;
            return OffsetUse.asIds(option, id, scope, INSTEAD).stream().toList();
        }
        if (!values.text(DocumentOptions.VERSION_FROM).equals("offset")) {
            return List.of();
        }
        // The options don't show whether the topics share a key, and without one the sink is right.
        return List.of(OffsetUse.asVersions(DocumentOptions.VERSION_FROM, scope, "index", OffsetUse.Validation.ACCEPTS)
                .withAlternative("A new sink can instead have topic in " + DocumentOptions.ID_FROM
                        + ", if no transform gives the topics the same name"));
    }

    private static OffsetScope indices(OptionValues values) {
        try {
            return new IndexNames(values).scope();
        } catch (IllegalArgumentException e) {
            // The options for the index are refused anyway.
            return OffsetScope.sameName();
        }
    }
}
