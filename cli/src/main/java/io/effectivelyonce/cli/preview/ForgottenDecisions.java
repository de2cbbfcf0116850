package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.edits.HarmfulEdit;
import io.effectivelyonce.cli.edits.Replacement;
import io.effectivelyonce.cli.evidence.LostOffsets;
import io.effectivelyonce.cli.evidence.SinkEvidence;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.traits.Section;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/**
 * Detects that a change of the DLQ topic would lose a sink's decisions, whose topic is named after the DLQ. That topic
 * can contain decisions even if the DLQ is empty or new.
 */
final class ForgottenDecisions {
    private static final String QUEUE = "errors.deadletterqueue.topic.name";
    private static final String CONSEQUENCE =
            "the CLI forgets the pending skips and losses, the dismissals and the corrections that belong to the old"
                    + " DLQ";

    private ForgottenDecisions() {}

    static Optional<HarmfulEdit> by(Replacement replacement) {
        Sink after = replacement.file();
        Optional<Sink> before = after.cluster().asSink(replacement.deployed());
        List<String> option = List.of(QUEUE);
        if (before.isEmpty()
                || !before.get().settings().has(QUEUE)
                || before.get().differences(after, option).isEmpty()) {
            return Optional.empty();
        }
        try {
            return needsDecisions(before.get())
                    ? Optional.of(new HarmfulEdit(option, CONSEQUENCE, Section.STORED))
                    : Optional.empty();
        } catch (CommandException | KafkaException e) {
            return Optional.of(HarmfulEdit.unchecked(option, Texts.reasonOf(e)));
        }
    }

    private static boolean needsDecisions(Sink sink) {
        SinkEvidence evidence = new SinkEvidence(sink);
        Decisions decisions = evidence.decisions();
        if (decisions.readError().isPresent()) {
            throw new CommandException(decisions.readError().get());
        }
        return decisions.all().stream()
                        .anyMatch(each -> each.kind() == Decision.Kind.DISMISSED
                                || each.value().isPresent())
                || !new LostOffsets(decisions).unacknowledged().isEmpty()
                || !evidence.pendingSkips(sink.reader()).isEmpty();
    }
}
