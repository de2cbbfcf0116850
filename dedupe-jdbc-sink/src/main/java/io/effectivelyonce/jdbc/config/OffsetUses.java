package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.collision.OffsetScope;
import io.effectivelyonce.sink.collision.OffsetUse;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the options that make the sink use offsets as event IDs or row versions. */
final class OffsetUses {
    private OffsetUses() {}

    static List<OffsetUse> in(OptionValues values) {
        List<OffsetUse> uses = new ArrayList<>();
        if (values.is(DedupeOptions.MODE, "table")) {
            String instead = TableModeOptions.isChosen(values)
                    ? ", and set " + TableModeOptions.TABLE_NAME_FORMAT + " if the topics are written to one table"
                    : "";
            OffsetUse.asEventIds(values, instead).ifPresent(uses::add);
        }
        // With pk.mode=kafka, the key has the original topic, so no two topics write the same row.
        if (values.text(TableModeOptions.VERSION_FROM).equals("offset")
                && !values.is(TableModeOptions.PK_MODE, "kafka")) {
            OffsetScope tables = TableModeOptions.tables(values).constant()
                    ? new OffsetScope.AllTopics()
                    : new OffsetScope.ByName(topic -> table(values, topic));
            uses.add(
                    OffsetUse.asVersions(TableModeOptions.VERSION_FROM, tables, "table", validationOfVersions(values)));
        }
        return uses;
    }

    /**
     * Validation rejects only listed topics that certainly share a table. Any other sink is right as long as the keys
     * of its topics never overlap, which validation can't know.
     */
    private static OffsetUse.Validation validationOfVersions(OptionValues values) {
        boolean isCertain = TableModeOptions.tables(values).constant()
                ? values.isSet("topics")
                : !TransformedTopicNames.in(values.configured()).isEmpty();
        return isCertain ? OffsetUse.Validation.REFUSES : OffsetUse.Validation.ACCEPTS;
    }

    /** Each topic gets a format of its own, because a format rejects the second topic whose name it shortens alike. */
    private static Optional<String> table(OptionValues values, String topic) {
        try {
            return Optional.of(TableModeOptions.tables(values).of(topic).toString());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
