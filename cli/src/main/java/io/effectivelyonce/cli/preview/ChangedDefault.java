package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.connect.Settings;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A behaviour that differs from that of the last release, as {@code preview --upgrade} reports it.
 *
 * @param affects whether a connector's behaviour changes. It must return false once the options have been added
 * @param add returns the options that preserve the connector's behaviour, which the last release must accept too; empty
 *     if the change only prevents harm. Its argument includes the options that earlier changes have added
 */
record ChangedDefault(Predicate<Settings> affects, String description, Function<Settings, Map<String, String>> add) {

    /** Each release empties this list. */
    static final List<ChangedDefault> SINCE_LAST_RELEASE = List.of(
            IgnoredConflicts.CHANGE,
            FilteredDeletes.CHANGE,
            MisdirectedDeletes.CHANGE,
            RequiredChoices.ON_UNKNOWN,
            RequiredChoices.TIMEZONE,
            RefusedMistakes.PLACEHOLDERS,
            RefusedMistakes.REDRIVE,
            RefusedMistakes.SHARED_INDEX,
            new ChangedDefault(
                    connector -> connector.has("db.timezone") && !connector.is("db.timezone", "(Etc/)?UTC"),
                    "db.timezone now also applies to Debezium's timestamps without a zone that are written to a timestamptz outside the key."
                            + " In a statement, only the fields of the record's key count as the key, so any other timestamp"
                            + " in WHERE or ON CONFLICT shifts and no longer matches its stored row",
                    connector -> Map.of()),
            WorkerConverters.change());
}
