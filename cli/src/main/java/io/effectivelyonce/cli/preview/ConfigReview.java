package io.effectivelyonce.cli.preview;

import io.effectivelyonce.cli.advice.CopiedSinkCheck;
import io.effectivelyonce.cli.advice.TopicAdvice;
import io.effectivelyonce.cli.advice.UnsafeSettings;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.edits.Replacement;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;

/**
 * The findings of {@code preview} about a connector's options, from Connect and Kafka. The review requires neither
 * valid options nor a record, because a new pipeline's topic is empty.
 *
 * @param shared a warning for each deployed sink whose events the file's connector would consume
 * @param changed the harmful edits; empty unless a file was compared, so that an outage can't make a file look harmless
 * @param hasFailed whether the operator has specified a Connect cluster that could not be queried
 */
public record ConfigReview(
        List<String> shared, Optional<List<String>> changed, List<String> advice, boolean hasFailed) {

    /** Returns whether the file may be deployed, as far as its differences from the deployed connectors go. */
    public boolean isHarmless() {
        return !hasFailed && shared.isEmpty() && changed.orElse(List.of()).isEmpty();
    }

    /** The argument {@code given} makes the record that the operator has supplied in a file, if there is one. */
    public static ConfigReview of(Sink sink, Optional<Supplier<ConsumerRecord<byte[], byte[]>>> given) {
        if (sink.connector().isDeployed()) {
            return withoutComparison(sink, TopicAdvice.of(sink).lines(), /* hasFailed= */ false);
        }
        List<Connector> deployed;
        try {
            deployed = sink.connect().connectors();
        } catch (CommandException | KafkaException e) {
            sink.cluster()
                    .report()
                    .warn("can't check whether this file would take a running sink's events, or has harmful edits,"
                            + " because Connect wasn't reached; check --connect and its credentials");
            // If both the options and the record come from files, the preview works without any server. Kafka is then
            // probably as unreachable as Connect, and asking it for advice would only add a timeout.
            if (given.isPresent()) {
                sink.skipped("the topics", "Connect wasn't reached, and the record comes from a file");
                return withoutComparison(sink, List.of(), sink.cluster().hasConnect());
            }
            return withoutComparison(
                    sink, TopicAdvice.of(sink).lines(), sink.cluster().hasConnect());
        }
        Optional<Replacement> replacement = Replacement.by(sink, deployed);
        List<String> changed = new ArrayList<>();
        if (replacement.isPresent()) {
            changed.addAll(replacement.get().harmfulEdits(ifReadable(given)));
            ForgottenDecisions.by(replacement.get()).ifPresent(edit -> changed.add(edit.toString()));
        }
        Connector inUse = replacement.map(Replacement::deployed).orElse(sink.connector());
        return new ConfigReview(
                CopiedSinkCheck.warnings(sink, deployed),
                Optional.of(changed),
                advice(sink, inUse, TopicAdvice.of(sink).lines()),
                /* hasFailed= */ false);
    }

    /** The preview of the record reports a value that can't be read. */
    private static <T> List<T> ifReadable(Optional<Supplier<T>> record) {
        return CommandException.valueOr(() -> record.stream().map(Supplier::get).toList(), List.of());
    }

    private static ConfigReview withoutComparison(Sink sink, List<String> topicAdvice, boolean hasFailed) {
        return new ConfigReview(List.of(), Optional.empty(), advice(sink, sink.connector(), topicAdvice), hasFailed);
    }

    private static List<String> advice(Sink sink, Connector inUse, List<String> topicAdvice) {
        List<String> advice = new ArrayList<>(topicAdvice);
        advice.addAll(UnsafeSettings.of(
                        sink.settings(), inUse, List::of, sink.cluster().report())
                .lines());
        return advice;
    }
}
