package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.config.TransformedTopicNames;
import io.effectivelyonce.sink.event.CoordinateIdValidator;
import io.effectivelyonce.sink.event.EventIdOptions;
import java.util.List;

/**
 * Refuses a configuration that uses the offsets of several topics as versions of rows in one table, or as event ids
 * while a transform gives the topics the same name. Offsets of different topics can't be compared. Only validation
 * checks this, because a running connector is correct if its keys or offsets never collide.
 */
final class MergedTopicsValidator {
    private MergedTopicsValidator() {}

    static void check(OptionValues values, OptionRules rules) {
        List<String> names = TransformedTopicNames.in(values.configured());
        boolean merged = names.stream().distinct().count() < names.size();
        boolean several = values.text("topics").contains(",");
        if (values.text(TableModeOptions.VERSION_FROM).equals("offset")
                && (merged || (several && TableModeOptions.tables(values).constant()))) {
            rules.refuse(
                    TableModeOptions.VERSION_FROM,
                    "is offset, but several topics are written to one table, and offsets of different"
                            + " topics don't show which event is newer; create a connector for each topic if"
                            + " their keys never overlap, or name a version that the producers increment");
        }
        boolean claimsCoordinates = values.is(DedupeOptions.MODE, "table")
                && values.getList(EventIdOptions.FROM).stream().allMatch(CoordinateIdValidator::isCoordinate);
        if (merged && claimsCoordinates) {
            rules.report(
                    EventIdOptions.FROM,
                    "a transform gives several topics the same name, so " + EventIdOptions.FROM
                            + " can be the same for events of different topics; remove the transform, and set "
                            + TableModeOptions.TABLE_NAME_FORMAT + " if they are written to one table");
        }
    }
}
