package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.Place;
import io.effectivelyonce.cli.sink.Event;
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
public record Assessment(Event event, Optional<byte[]> correction, RecordEvidence facts, boolean overwrites) {

    public Place place() {
        return event.place();
    }

    public Optional<String> id() {
        return event.id();
    }

    public State state() {
        return facts.state();
    }

    public String why() {
        return facts.why();
    }

    public boolean isMissing() {
        return facts.rule().isMissing();
    }

    /** Whether it has a dead letter, and has since neither had its effect nor been dismissed. */
    public boolean isOpen() {
        State state = state();
        return facts.rejection().isPresent() && !state.isDone() && state != State.DISMISSED;
    }

    /** What a command writes. */
    public ConsumerRecord<byte[], byte[]> corrected() {
        return correction.map(value -> Place.withValue(event.raw(), value)).orElse(event.raw());
    }

    /** Whether the sink's table has a row by which it takes the event for done. */
    public boolean isClaimed() {
        return facts.shows(Finding.APPLIED) && facts.consumer().isPresent();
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
                    case UNDO -> "it may undo a later event of its key: " + effect.why(facts);
                    case OVERTAKE -> "earlier records of its key may undo it: " + effect.why(facts);
                    case UNCOMMITTED -> "the sink has yet to read it; wait until it has passed it";
                    case REPEAT ->
                        "it may have had its effect: " + facts.target().reason();
                    case UNEXPLAINED -> "it may have had its effect: " + effect.why(facts);
                    case RESENT_WITH_KEY -> "it may have had its effect: " + facts.why();
                    default -> null;
                });
    }

    /** Why removing its claim and writing it again, on purpose, needs {@code --force}. */
    public Optional<String> riskOfRepeating() {
        return facts.decisionsReadError()
                .or(() -> facts.later().map(later -> "it may undo a later event of its key: " + later))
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

    /** What to do before the {@link #remedy}, if that could repeat an effect. */
    public Optional<String> precaution(String connector) {
        return isMissing()
                        && state() == State.CANNOT_KNOW
                        && !isOpen()
                        && invalid().isEmpty()
                ? Optional.of(
                        "look at the target. If the effect is there, run only this: effectively-once dead-letters dismiss "
                                + connector + " --record " + place())
                : Optional.empty();
    }

    /** The command that gives it an outcome, or shows more. Empty if nothing is left to do, or nothing can be done. */
    public Optional<String> remedy(String connector) {
        String record = " " + connector + " --record " + place();
        String force = riskOfRedriving().isPresent() ? " --force" : "";
        String command = null;
        if (facts.shows(Finding.IN_DOUBT)) {
            command = "unknown list " + connector;
        } else if (state() == State.FAILED) {
            command = "skip " + connector;
        } else if (isOpen()) {
            command = "dead-letters redrive" + record + force;
        } else if (isMissing()) {
            command = invalid().isPresent() ? "dead-letters dismiss" + record : "reapply" + record + force;
        }
        return Optional.ofNullable(command).map(line -> "effectively-once " + line);
    }
}
