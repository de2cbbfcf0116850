package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * A record with its evidence, and what follows from that.
 *
 * @param event with the value that its topic has
 * @param correction the value that an operator gave it instead
 * @param overwrites whether its order among the records of its key matters; false unless that was looked at
 */
public record Assessment(InspectedRecord event, Optional<byte[]> correction, RecordEvidence facts, boolean overwrites) {

    public RecordPosition position() {
        return event.position();
    }

    public Optional<String> id() {
        return event.id();
    }

    public RecordState state() {
        return facts.state();
    }

    public String why() {
        return facts.judgement().why();
    }

    public boolean isMissing() {
        return facts.judgement().gap() == Judgement.Gap.MISSING;
    }

    /** Whether it has a dead letter, and has since neither had its effect nor been dismissed. */
    public boolean isOpen() {
        RecordState state = state();
        return facts.rejection().isPresent() && !state.isDone() && state != RecordState.DISMISSED;
    }

    /** What a command writes. */
    public ConsumerRecord<byte[], byte[]> corrected() {
        return correction
                .map(value -> RecordPosition.withValue(event.raw(), value))
                .orElse(event.raw());
    }

    /** Whether the sink's table has a row by which it takes the event for done. */
    public boolean isClaimed() {
        return facts.shows(Finding.APPLIED) && facts.consumer().isPresent();
    }

    /** Whether it is superseded by nothing but the version of its document. */
    public boolean hasNewerDocument() {
        return facts.shows(Finding.SUPERSEDED) && state() == RecordState.SUPERSEDED;
    }

    /** Why the sink can't read {@link #corrected}. */
    public Optional<String> invalid() {
        return Optional.of(facts.target().reason()).filter(reason -> facts.shows(Finding.INVALID));
    }

    public ReplayEffect ifWritten() {
        return ReplayEffect.ofWriting(facts, overwrites);
    }

    /** Why writing it with a command needs {@code --force}. */
    public Optional<String> risk() {
        ReplayEffect effect = ifWritten();
        return Optional.ofNullable(
                switch (effect) {
                    case IN_DOUBT ->
                        "the service may have carried it out"
                                + (facts.shows(Finding.IN_DOUBT)
                                        ? "; see 'unknown list'"
                                        : ", as its dead letter says");
                    case UNDO -> undoing(facts.later().orElseThrow());
                    case OVERTAKE -> "earlier records of its key may undo it: " + effect.why(facts);
                    case UNCOMMITTED -> "the sink has yet to read it; wait until it has passed it";
                    case REPEAT ->
                        "it may have had its effect: " + facts.target().reason();
                    case UNEXPLAINED -> "it may have had its effect: " + effect.why(facts);
                    case RESENT_WITH_KEY -> "it may have had its effect: " + why();
                    default -> null;
                });
    }

    private static String undoing(RecordEvidence.Later later) {
        return "it may undo a later event of its key: " + later + ". Compare both with preview. An event that adds"
                + " something, such as a payment, is lost unless you force it";
    }

    /** Why removing its claim and writing it again, on purpose, needs {@code --force}. */
    public Optional<String> riskOfRepeating() {
        return facts.decisionsReadError()
                .or(() -> facts.later().map(Assessment::undoing))
                .or(() -> facts.rejection()
                        .filter(letter -> facts.decisions().isEmpty())
                        .map(letter ->
                                "it has a dead letter, so its claim may be that of a repaired record with its id"))
                .or(() -> facts.choice()
                        .filter(choice -> choice.lacksDetails() && choice.kind().writes())
                        .map(choice -> "it was " + choice + ", perhaps with a corrected value, which was not kept"));
    }

    /** The same for a dead letter that is chosen among others: only {@code reapply} revokes a dismissal without {@code --force}. */
    public Optional<String> riskOfRedriving() {
        return risk().or(() -> facts.dismissal().map(dismissal -> "it was " + dismissal));
    }

    /** Whether a replay may give it its effect, after which its dead letter or the last decision would mislead. */
    public boolean isOutdatedByReplay() {
        Finding finding = facts.asRead().finding();
        return (facts.rejection().isPresent() || !facts.decisions().isEmpty())
                && !finding.isDone()
                && finding != Finding.INVALID
                && finding != Finding.FILTERED
                && !state().isDone();
    }

    /** How to find out whether the {@link #remedy} is right, wherever the evidence doesn't show that. */
    public Optional<String> precaution(String connector) {
        String record = connector + " --record " + position();
        if (state() == RecordState.FAILED) {
            return Optional.of("repair the cause and restart the task, if you can. A skipped record has no effect");
        }
        if (isMissing()
                && facts.consumer().isEmpty()
                && facts.decisions().isEmpty()
                && state() == RecordState.NOT_APPLIED) {
            return Optional.of(
                    "go on only if nobody has deleted the document on purpose. An index refuses a deleted one for the time of its index.gc_deletes: wait that long, or lower it meanwhile");
        }
        if (isMissing() && invalid().isPresent()) {
            return Optional.of(
                    "look at the target, and at the record with --values. Go on only if the effect is there or is not wanted");
        }
        return riskOfRedriving()
                .filter(risk -> (isOpen() || isMissing()) && !facts.shows(Finding.IN_DOUBT))
                .map(risk ->
                        "look at the target. Only if the effect is absent and still wanted, add --force to the next command. Otherwise run only this: effectively-once dead-letters dismiss "
                                + record);
    }

    /** The command that gives it an outcome, or shows more. It never has {@code --force}, so it refuses whatever isn't known to be safe. */
    public Optional<String> remedy(String connector) {
        String record = " " + connector + " --record " + position();
        String command = null;
        if (facts.shows(Finding.IN_DOUBT)) {
            command = "unknown list " + connector;
        } else if (state() == RecordState.FAILED) {
            command = "skip " + connector;
        } else if (state() == RecordState.CONFLICTING) {
            command = "preview" + record;
        } else if (isOpen()) {
            command = "dead-letters redrive" + record;
        } else if (isMissing()) {
            command = (invalid().isPresent() ? "dead-letters dismiss" : "reapply") + record;
        }
        return Optional.ofNullable(command).map(line -> "effectively-once " + line);
    }

    Assessment with(RecordEvidence.Context context) {
        return new Assessment(event, correction, facts.with(facts.later(), context), overwrites);
    }
}
