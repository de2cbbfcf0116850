package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.collision.OffsetScope;
import io.effectivelyonce.sink.collision.OffsetUse;
import java.util.List;

/** Lists the options that make the sink use offsets as document IDs or versions. */
final class OffsetUses {
    private static final String INSTEAD = ", and specify the index in " + DocumentOptions.INDEX;

    private OffsetUses() {}

    static List<OffsetUse> in(OptionValues values) {
        boolean ignoresKey = values.getBoolean(DocumentOptions.KEY_IGNORE);
        List<String> id =
                ignoresKey ? List.of("topic", "partition", "offset") : values.getList(DocumentOptions.ID_FROM);
        OffsetScope scope = id.contains("topic") ? OffsetScope.sameName() : indices(values);
        // If the ID has the offset, each record has its own document, and no versions are compared.
        if (id.contains("offset")) {
            String option = ignoresKey ? DocumentOptions.KEY_IGNORE : DocumentOptions.ID_FROM;
            return OffsetUse.asIds(option, id, scope, INSTEAD).stream().toList();
        }
        if (!values.text(DocumentOptions.VERSION_FROM).equals("offset")) {
            return List.of();
        }
        return List.of(OffsetUse.asVersions(DocumentOptions.VERSION_FROM, scope, "index", validation(values, id))
                .withAlternative("A new sink can instead have topic in " + DocumentOptions.ID_FROM
                        + ", if no transform gives the topics the same name"));
    }

    /**
     * Validation rejects only listed topics whose equal keys would be one document. A pattern may match a single topic,
     * and another ID or a routing value may keep the topics apart.
     */
    private static OffsetUse.Validation validation(OptionValues values, List<String> id) {
        boolean isCertain = ConfigValidator.topics(values).size() > 1
                && id.stream().allMatch(selector -> selector.matches("topic|key(\\..+)?"))
                && !values.isSet(DocumentOptions.ROUTING_FROM);
        return isCertain ? OffsetUse.Validation.REFUSES : OffsetUse.Validation.ACCEPTS;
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
