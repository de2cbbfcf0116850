package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.task.CommitMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The findings of {@code status} that matter before another consumer takes over from a sink's offsets. */
public final class UnfinishedWork {
    private static final Set<Health.State> BLOCKED =
            Set.of(Health.State.STUCK, Health.State.FAILED, Health.State.UNASSIGNED);
    private static final Set<Notice.Kind> WITHOUT_FINAL_OUTCOME =
            Set.of(Notice.Kind.REJECTED, Notice.Kind.SKIPPED, Notice.Kind.UNKNOWN, Notice.Kind.LOST);

    private final ConnectorStatus status;

    public UnfinishedWork(Sink sink) {
        // A misspelt topic leaves no work unfinished, so every topic of the sink counts as that of a table.
        this.status = new StatusQuery(sink.cluster(), () -> Set.copyOf(sink.topics()), failure -> {
                    throw failure;
                })
                .of(sink.connector());
    }

    /** Returns why the sink can't commit what it has read, as a string that follows the sink's name. */
    public Optional<String> obstacle() {
        return Optional.of(status.health)
                .filter(health -> BLOCKED.contains(health.state()))
                .map(health -> "has the state " + Texts.word(health.state()) + " (" + health.why() + ")");
    }

    /** Returns the lines about events that the sink has committed past, and that still need an operator. */
    public List<String> notices() {
        return status.notices.values().stream()
                .filter(notice -> notice.urgent() && WITHOUT_FINAL_OUTCOME.contains(notice.kind()))
                .map(Notice::text)
                .toList();
    }

    /**
     * Returns the obstacle of a stopped sink whose last commit says that it waited at the beginning of one of these
     * ranges. Otherwise stopping a sink would hide that it was stuck.
     */
    public static Optional<String> waitAt(List<OffsetRange> unread, Sink sink) {
        Map<TopicPartition, OffsetAndMetadata> commits = sink.commits();
        for (OffsetRange range : unread) {
            boolean waited = Optional.ofNullable(commits.get(range.partition()))
                    .filter(commit -> commit.offset() == range.from())
                    .flatMap(commit -> CommitMetadata.parse(commit.metadata()))
                    .filter(metadata -> metadata.state() == CommitMetadata.State.WAITING)
                    .isPresent();
            if (waited) {
                return Optional.of("was waiting at " + range.first() + " when it stopped");
            }
        }
        return Optional.empty();
    }
}
