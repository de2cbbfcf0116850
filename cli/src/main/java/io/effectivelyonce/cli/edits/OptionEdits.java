package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.sink.Sink;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The harmful edits that the options of two sinks of the same kind show by themselves. A protection that the earlier
 * sink didn't have can't be lost, so adding one is never harmful.
 */
public final class OptionEdits {
    /** An edit of one of the options does the harm if the condition holds for the earlier and the later sink. */
    private record Rule(Harm harm, BiPredicate<SinkOptions, SinkOptions> condition, List<String> options) {
        Rule(Harm harm, BiPredicate<SinkOptions, SinkOptions> condition, String... options) {
            this(harm, condition, List.of(options));
        }
    }

    private static final List<Rule> RULES = List.of(
            new Rule(Harm.OTHER_IDS, (before, after) -> before.reliesOnIds(), "event.id.from", "event.id.type"),
            new Rule(
                    Harm.OTHER_IDS,
                    (before, after) -> before.hasClaims() && !after.hasVersionsOfProducer(),
                    "dedupe.mode"),
            new Rule(
                    Harm.OTHER_IDS,
                    (before, after) -> before.hasClaims() && after.hasClaims(),
                    "dedupe.consumer",
                    "dedupe.table.name"),
            new Rule(Harm.OTHER_IDS, (before, after) -> before.storesEventTimes(), "event.time.from"),
            new Rule(Harm.OTHER_IDS, (before, after) -> before.hasDeliveryTable(), "delivery.table"),
            new Rule(
                    Harm.OTHER_IDS,
                    (before, after) -> before.hasDeliveryTable() && after.hasDeliveryTable(),
                    "delivery.consumer"),
            new Rule(
                    Harm.OTHER_IDEMPOTENCY_KEYS,
                    (before, after) -> before.sendsIdempotencyKeys(),
                    "idempotency.key.prefix"),
            new Rule(
                    Harm.OTHER_IDEMPOTENCY_KEYS,
                    (before, after) -> before.has("idempotency.key.header"),
                    "idempotency.key.header",
                    "idempotency.key.format"),
            new Rule(
                    Harm.OTHER_IDEMPOTENCY_KEYS,
                    (before, after) -> before.has("idempotency.key.body.field"),
                    "idempotency.key.body.field"),
            new Rule(
                    Harm.OTHER_IDEMPOTENCY_KEYS,
                    (before, after) -> before.has("webhook.secrets"),
                    "webhook.secrets",
                    "webhook.header.prefix"),
            // A new index has no versions yet, but a table with a new name may be the old one, renamed.
            new Rule(
                    Harm.OTHER_VERSIONS,
                    (before, after) -> before.hasVersions()
                            && (!before.isIndex() || (after.hasVersions() && !Targets.differ(before, after))),
                    "version.from"),
            new Rule(
                    Harm.OTHER_WRITE_METHOD,
                    (before, after) ->
                            before.isIndex() && !before.is("key.ignore", "true") && !Targets.differ(before, after),
                    "write.method"),
            new Rule(
                    Harm.OTHER_TABLE,
                    (before, after) -> before.isTableMode() && after.isTableMode() && Targets.differ(before, after),
                    Targets.OPTIONS_OF_TABLE),
            new Rule(
                    Harm.OTHER_INDEX,
                    (before, after) -> before.isIndex() && Targets.differ(before, after),
                    Targets.OPTIONS_OF_INDEX),
            new Rule(
                    Harm.OTHER_PLACE_OF_VERSIONS,
                    (before, after) -> before.isTableMode() && before.hasVersions() && after.hasVersions(),
                    "version.column"),
            new Rule(
                    Harm.OTHER_PLACE_OF_VERSIONS,
                    (before, after) ->
                            before.isTableMode() && before.hasVersions() && before.deletes() && !before.deletesSoftly(),
                    "guard.table.name"),
            new Rule(
                    Harm.OTHER_PLACE_OF_VERSIONS,
                    (before, after) -> before.isTableMode() && before.deletesSoftly() && after.deletesSoftly(),
                    "soft.delete.column"),
            new Rule(
                    Harm.OTHER_KEY,
                    (before, after) -> before.isTableMode() && after.isTableMode() && !before.is("pk.mode", "none"),
                    "pk.mode",
                    "pk.fields"),
            // The id of a document that is written once is the id of its event.
            new Rule(
                    Harm.OTHER_IDS,
                    (before, after) -> before.writesOnce() && !Targets.differ(before, after),
                    "document.id.from",
                    "key.ignore",
                    "routing.from"),
            new Rule(
                    Harm.OTHER_KEY,
                    (before, after) -> before.isIndex() && !before.writesOnce() && !Targets.differ(before, after),
                    "document.id.from",
                    "key.ignore",
                    "routing.from"),
            // A hard delete leaves nothing behind, unless the table of deleted rows keeps its version.
            new Rule(
                    Harm.OTHER_DELETES,
                    (before, after) -> before.deletesSoftly()
                            || (before.deletes() && before.isTableMode() && before.hasVersions()),
                    "delete.mode"),
            new Rule(
                    Harm.OTHER_DELETES,
                    (before, after) -> before.isIndex() && before.deletesSoftly() && after.deletesSoftly(),
                    "soft.delete.field"),
            new Rule(Harm.OTHER_DATABASE, (before, after) -> before.isDatabase(), "connection.url"),
            new Rule(
                    Harm.OTHER_DATABASE,
                    (before, after) -> before.hasDeliveryTable() && after.hasDeliveryTable(),
                    "delivery.connection.url"));

    private final Map<Harm, List<String>> editsByHarm = new EnumMap<>(Harm.class);

    public OptionEdits(Sink before, Sink after) {
        this(new SinkOptions(before), new SinkOptions(after));
    }

    OptionEdits(SinkOptions before, SinkOptions after) {
        if (before.kind() != after.kind()) {
            add(Harm.OTHER_CONNECTOR, "connector.class");
            return;
        }
        for (Rule rule : RULES) {
            List<String> edited = rule.options().stream()
                    .filter(option -> !before.meaning(option).equals(after.meaning(option)))
                    .toList();
            if (!edited.isEmpty() && rule.condition().test(before, after)) {
                edited.forEach(option -> add(rule.harm(), describe(option, before, after)));
            }
        }
    }

    private void add(Harm harm, String edit) {
        editsByHarm.computeIfAbsent(harm, first -> new ArrayList<>()).add(edit);
    }

    /** Returns the options that have a rule. */
    static Stream<String> options() {
        return RULES.stream().flatMap(rule -> rule.options().stream());
    }

    /** Names an option with both of its values, unless they can hold a secret. */
    static String describe(String option, SinkOptions before, SinkOptions after) {
        return option.matches(".*\\.(url|secrets)")
                ? option
                : option + " from " + quoted(before.written(option)) + " to " + quoted(after.written(option));
    }

    private static String quoted(String value) {
        return value.isEmpty() ? "nothing" : "'" + value + "'";
    }

    /** Returns whether the versions that the earlier sink has stored mean nothing to the later one. */
    public boolean changeVersions() {
        return editsByHarm.containsKey(Harm.OTHER_VERSIONS);
    }

    public List<String> lines() {
        return all().stream().map(HarmfulEdit::toString).toList();
    }

    List<HarmfulEdit> all() {
        return editsByHarm.entrySet().stream()
                .map(each -> each.getKey().of(String.join(" and ", each.getValue())))
                .toList();
    }
}
