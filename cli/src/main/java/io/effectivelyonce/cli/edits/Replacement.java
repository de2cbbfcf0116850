package io.effectivelyonce.cli.edits;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.deadletters.DeadLetterQueue;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.traits.Harm;
import io.effectivelyonce.sink.traits.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;

/** A connector's configuration file, paired with the deployed connector that it would replace. */
public record Replacement(Connector deployed, Sink file) {
    private static final String QUEUE = "errors.deadletterqueue.topic.name";

    /** Returns the replacement of the connector that has the file's name, or else of one that has its previous.name. */
    public static Optional<Replacement> by(Sink file, List<Connector> connectors) {
        return connectors.stream()
                .filter(each -> each.name().equals(file.name()))
                .findFirst()
                .or(() -> connectors.stream()
                        .filter(each -> file.earlierNames().contains(each.name()))
                        .findFirst())
                .map(deployed -> new Replacement(deployed, file));
    }

    /**
     * Returns a line for each harmful difference. A server is asked only about options that differ.
     *
     * @param given records that the operator has supplied, on which converters and transforms are tried too
     */
    public List<String> harmfulEdits(List<ConsumerRecord<byte[], byte[]>> given) {
        List<HarmfulEdit> edits = deployed.kind() == file.connector().kind()
                ? compare(file.cluster().requireSink(deployed), file, given)
                : List.of(HarmfulEdit.of(Harm.OTHER_CONNECTOR, List.of("connector.class"), ""));
        return edits.stream().map(HarmfulEdit::toString).toList();
    }

    private List<HarmfulEdit> compare(Sink before, Sink after, List<ConsumerRecord<byte[], byte[]>> given) {
        List<HarmfulEdit> ofOptions = new OptionEdits(before, IndexAliases.withEarlierNames(before, after)).all();
        PositionEdits positions = new PositionEdits(before, after);
        RecordEdits records = new RecordEdits(before, after);
        List<HarmfulEdit> edits = new ArrayList<>();
        edits.addAll(ofOptions);
        if (deployed.name().equals(file.name())) {
            edits.addAll(compareIfEdited(positions.optionsOfOffsets(), positions::ofOffsets));
        } else {
            edits.add(ofName(positions));
        }
        edits.addAll(compareIfEdited(positions.optionsOfTopics(), positions::ofTopics));
        edits.addAll(ofAddedKey(before, after));
        // Records would only show again what an option has shown, and under the wrong option.
        compareIfEdited(records.optionsOfDecoding(), () -> records.ofDecoding(given)).stream()
                .filter(edit -> ofOptions.stream().noneMatch(edit::hasConsequenceOf))
                .forEach(edits::add);
        // After a harmful edit of an option, the old server may not show the events either.
        if (ofOptions.isEmpty()) {
            edits.addAll(compareIfEdited(records.optionsOfServer(), records::ofServer));
        }
        if (before.settings().has(QUEUE)) {
            edits.addAll(compareIfEdited(before.differences(after, List.of(QUEUE)), () -> ofQueue(before, after)));
        }
        return edits;
    }

    private HarmfulEdit ofName(PositionEdits positions) {
        String offsets = file.check("the offsets", positions::movedOffsets, Optional.<String>empty())
                .map(moved -> ", and " + moved)
                .orElse("");
        return new HarmfulEdit(
                List.of("name"),
                "name from '" + deployed.name() + "' to '" + file.name() + "'",
                "Connect creates a second connector for the same events and the same target" + offsets,
                Section.NAME);
    }

    /**
     * Returns the edit that adds an idempotency key while requests are in doubt. A row of the delivery table doesn't
     * show whether its request had a key, so the sink would assume that it had.
     */
    private static List<HarmfulEdit> ofAddedKey(Sink before, Sink after) {
        if (before.traits().idTable().isEmpty()) {
            return List.of();
        }
        List<String> options;
        try {
            options = before.traits().optionsThatAddKey(after.traits());
        } catch (ConfigException e) {
            return List.of(HarmfulEdit.unchecked(List.of("credentials.file"), e.getMessage()));
        }
        return compareIfEdited(
                options,
                () -> before.inspector().requestsInDoubt().orElseThrow().list().isEmpty()
                        ? List.of()
                        : List.of(HarmfulEdit.withValues(Harm.KEYS_FOR_UNKNOWN_REQUESTS, options, before, after)));
    }

    /** A DLQ that has never had a dead letter leaves nothing behind. */
    private static List<HarmfulEdit> ofQueue(Sink before, Sink after) {
        return DeadLetterQueue.ranges(before).stream().anyMatch(range -> range.until() > 0)
                ? List.of(HarmfulEdit.withValues(Harm.OTHER_QUEUE, List.of(QUEUE), before, after))
                : List.of();
    }

    /** A comparison that fails must neither end the preview nor look like one that has found nothing. */
    private static List<HarmfulEdit> compareIfEdited(
            List<String> editedOptions, Supplier<List<HarmfulEdit>> comparison) {
        try {
            return editedOptions.isEmpty() ? List.of() : comparison.get();
        } catch (CommandException | KafkaException e) {
            return List.of(HarmfulEdit.unchecked(editedOptions, Texts.reasonOf(e)));
        }
    }
}
