package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.connect.ConnectorKind;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.traits.EditRule;
import io.effectivelyonce.sink.traits.Harm;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigException;

/** Finds the harmful edits that are evident from two sinks' options alone, using the rules that the sink declares. */
public final class OptionEdits {
    private final Map<Harm, List<String>> optionsByHarm = new EnumMap<>(Harm.class);
    private final List<HarmfulEdit> edits = new ArrayList<>();

    public OptionEdits(Sink before, Sink after) {
        if (before.connector().kind() != after.connector().kind()) {
            edits.add(HarmfulEdit.of(Harm.OTHER_CONNECTOR, List.of("connector.class"), ""));
            return;
        }
        for (EditRule rule : before.traits().editRules(after.traits(), !Targets.differ(before, after))) {
            check(rule, before.traits(), after.traits());
        }
        if (changesSchemaWithoutClaims(before, after)) {
            optionsByHarm.put(
                    Harm.OTHER_DATABASE,
                    before.differences(after, before.traits().addressOptions()));
        }
        optionsByHarm.forEach((harm, options) -> edits.add(HarmfulEdit.withValues(harm, options, before, after)));
    }

    /** If both sinks have claims, {@link RecordEdits} asks the database whether the new schema has them. */
    private static boolean changesSchemaWithoutClaims(Sink before, Sink after) {
        return before.connector().kind() == ConnectorKind.JDBC_SINK
                && (before.traits().idTable().isEmpty()
                        || after.traits().idTable().isEmpty())
                && !searchPath(after).startsWith(searchPath(before));
    }

    /** Ends with a comma, so that a path begins with another one if it only adds schemas that are searched later. */
    private static String searchPath(Sink sink) {
        return sink.traits().address().schema() + ",";
    }

    private void check(EditRule rule, SinkTraits before, SinkTraits after) {
        Predicate<String> isEdited = option -> !before.meaning(option).equals(after.meaning(option));
        try {
            List<String> edited = rule.harmfulOptions(isEdited);
            if (!edited.isEmpty()) {
                optionsByHarm
                        .computeIfAbsent(rule.harm(), first -> new ArrayList<>())
                        .addAll(edited);
            }
        } catch (ConfigException e) {
            edits.add(HarmfulEdit.unchecked(
                    rule.options().stream().filter(isEdited).toList(), e.getMessage()));
        }
    }

    /** Returns whether the versions that the earlier sink has stored mean nothing to the later one. */
    public boolean changeVersions() {
        return optionsByHarm.containsKey(Harm.OTHER_VERSIONS);
    }

    public List<String> lines() {
        return edits.stream().map(HarmfulEdit::toString).toList();
    }

    List<HarmfulEdit> all() {
        return edits;
    }
}
