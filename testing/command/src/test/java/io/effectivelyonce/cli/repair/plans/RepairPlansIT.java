package io.effectivelyonce.cli.repair.plans;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.repair.plans.Event.Fate;
import io.effectivelyonce.cli.repair.plans.SinkForm.Trait;
import io.effectivelyonce.reporting.Cases;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the plans of repairs with their outcomes. In each run, a faulty sink rejects and filters some events of a
 * seeded history. An operator then corrects the sink, and repairs the events with the real CLI, adding only the flag
 * that a refusal names. Whatever harm the target then shows, the plan must have named. A late write needs a flag, and
 * only --force may repeat an effect.
 *
 * <p>{@code -Dseed} sets the seed of the first run, and {@code -Druns} the number of runs. Consecutive seeds take the
 * {@link SinkForm}s in turn. Without {@code -Druns}, CI makes only the first run.
 */
@Tag("compatibility")
class RepairPlansIT extends AbstractSimulatedSinkIT {
    private static final Pattern NAMES_UNDO = Pattern.compile("undo a later event|bring back an old state");
    private static final Pattern NAMES_REPEAT =
            Pattern.compile("may have been applied|be applied a second time|duplicates their side effects");
    private static final Pattern WRITES_FIRST = Pattern.compile("for the first time");
    private static final Pattern WRITES_NOTHING =
            Pattern.compile("not be applied again|be filtered|be ignored|be rejected, as they would");

    /** The default seed takes the first form. */
    private static final long SEED_OF_FIRST_FORM = 22;

    private final Set<Event> applied = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private Random random;
    private History history;

    /** @param plan the JSON output of the command that was carried out */
    private record Repair(String line, JsonNode plan, boolean wasRefused, TargetState before) {
        boolean wasForced() {
            return line.endsWith("--force");
        }
    }

    static LongStream seeds() {
        long first = Long.getLong("seed", 22);
        return LongStream.range(first, first + Integer.getInteger("runs", Cases.count(1, 10)));
    }

    private static SinkForm formOf(long seed) {
        return SinkForm.ALL.get(Math.floorMod(seed - SEED_OF_FIRST_FORM, SinkForm.ALL.size()));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void comparesPlansWithOutcomes(long seed) throws Exception {
        long number = seed - SEED_OF_FIRST_FORM;
        // The first numbers of Random hardly differ between consecutive seeds.
        random = new Random(new SplittableRandom(number).nextLong());
        form = formOf(seed);
        List<Keys> possible =
                form.has(Trait.NEEDS_KEY) ? List.of(Keys.TEXT, Keys.STRUCT, Keys.SPELLINGS) : List.of(Keys.values());
        keys = possible.get(random.nextInt(possible.size()));
        history = new History(form, random, partitions);
        prepareSink();

        if (form.has(Trait.REPLACES_CONSUMER)) {
            repairAfterSwitch();
        } else {
            repairAfterFaults();
        }

        assertThat(violations)
                .withFailMessage(
                        "With %s, and keys %s (-Dseed=%s -Druns=1):%n%s%nafter:%n%s",
                        form, keys, seed, String.join("\n", violations), history)
                .isEmpty();
    }

    private void repairAfterFaults() throws Exception {
        deployFaultySink();
        deliver(history.beginning());
        deliver(history.next(3));
        deliver(history.next(2));
        correctSink();
        if (random.nextInt(4) > 0) {
            writeDeadLetters();
        }
        replay();
        if (!form.has(Trait.SHARES_CONSUMER)) {
            skipAfterNewEvents();
        }
    }

    /** The replay stops at an unreadable record, which follows records that are too old. */
    private void repairAfterSwitch() throws Exception {
        set("dedupe.consumer=NAME-old");
        deployFaultySink();
        deliver(history.next(3));
        String unreadable = addUnreadable();
        awaitOffsets(history.ends());
        connect().stop(name);
        set("dedupe.consumer=NAME", "behavior.on.too.old=skip");
        deploy();
        connect().resume(name);
        deliver(history.beginning());
        deliver(history.next(2));
        correctSink();
        writeDeadLetters();
        stopTolerating();
        run("replay NAME --from beginning --force --execute").exits(0);
        awaitFailure();
        skip(unreadable);
    }

    private void deployFaultySink() {
        set("when.from=header.channel", "when.in=old", "transforms=code");
        set("transforms.code.type=org.apache.kafka.connect.transforms.Cast$Value", "transforms.code.spec=code:int32");
        deploy();
    }

    private void deliver(List<Event> events) {
        send(events);
        awaitOffsets(history.ends());
        events.stream().filter(event -> event.fate() == Fate.APPLIED).forEach(applied::add);
    }

    private String addUnreadable() throws Exception {
        TopicPartition partition = partitions.get(0);
        sendUnreadable(partition);
        return partition.topic() + ":" + partition.partition() + ":" + history.take(partition);
    }

    private void correctSink() throws Exception {
        config.keySet().removeIf(option -> option.startsWith("transforms") || option.startsWith("when."));
        if (form.has(Trait.TURNS_TO_SOFT_DELETES)) {
            set("delete.mode=soft");
        }
        deploy();
        forgetDeletes();
    }

    private void stopTolerating() {
        connect().stop(name);
        config.keySet().removeIf(option -> option.startsWith("errors."));
        deploy();
    }

    /** Writes the dead letters of each row with one or two commands, which name them in any order. */
    private void writeDeadLetters() throws Exception {
        for (int row = 0; row < History.ROWS; row++) {
            List<Event> left = history.of(row).stream()
                    .filter(event -> event.fate() == Fate.REJECTED)
                    .collect(Collectors.toCollection(ArrayList::new));
            Collections.shuffle(left, random);
            int first = random.nextInt(4) == 0 ? Math.min(1, left.size()) : left.size();
            write(left.subList(0, first));
            write(left.subList(first, left.size()));
        }
    }

    private void write(List<Event> chosen) throws Exception {
        if (chosen.isEmpty()) {
            return;
        }
        String records =
                chosen.stream().map(event -> " --record " + event.position()).collect(Collectors.joining());
        Repair repair = carryOut((random.nextInt(3) == 0 ? "dead-letters redrive NAME" : "reapply NAME") + records);
        List<String> planned = repair.plan().path("events").findValuesAsText("record");
        Set<Event> named = history.all().stream()
                .filter(event -> planned.contains(event.position()))
                .collect(Collectors.toSet());
        List<String> risks = repair.plan().path("events").findValuesAsText("risk");
        Outcome outcome = compare(repair, named, risks);
        require(
                outcome.overtaken().isEmpty() || isNamed(NAMES_UNDO, repair, risks),
                repair,
                "has written an earlier event after " + outcome.overtaken());
        boolean isExact = named.containsAll(outcome.written())
                && (outcome.after().log().isEmpty() || outcome.written().containsAll(named));
        require(isExact, repair, "names " + planned + ", but has written " + outcome.written());
        require(
                !form.has(Trait.NEVER_OVERWRITES) || !repair.wasRefused(),
                repair,
                "needs a flag, although it can't overwrite");
    }

    private void replay() throws Exception {
        Repair repair = carryOut("replay NAME --from beginning");
        awaitOffsets(history.ends());
        compareReading(repair);
        require(
                !form.has(Trait.NEVER_OVERWRITES)
                        || !NAMES_UNDO.matcher(repair.plan().toString()).find(),
                repair,
                "warns of an undone event, although it can't overwrite");
    }

    /** The task gets the new events and the unreadable record in one batch, so it fails without writing any. */
    private void skipAfterNewEvents() throws Exception {
        stopTolerating();
        List<Event> events = history.valid(partitions.get(0));
        send(events);
        String unreadable = addUnreadable();
        connect().requestResume(name);
        awaitFailure();

        Repair repair = skip(unreadable);

        TargetState after = readTarget();
        for (Event event : events) {
            boolean isWritten = after.log().isPresent() ? after.effectsOf(event) > 0 : after.endsWith(event);
            require(isWritten, repair, "has lost " + event);
        }
    }

    private Repair skip(String record) throws Exception {
        Repair repair = carryOut("skip NAME --record " + record);
        // Connect shows the old failure until the new task has started.
        awaitCommand()
                .until(() -> connect().status(name).findValuesAsText("trace").isEmpty());
        awaitOffsets(history.ends());
        compareReading(repair);
        return repair;
    }

    /** The plan of a replay or a skip only counts its records. */
    private void compareReading(Repair repair) throws Exception {
        JsonNode rows = repair.plan().path("records");
        Outcome outcome = compare(repair, Set.copyOf(history.all()), rows.findValuesAsText("would"));
        int atLeast = 0;
        int atMost = 0;
        for (JsonNode row : rows) {
            String would = row.get("would").asText();
            atLeast += WRITES_FIRST.matcher(would).find() ? row.get("records").asInt() : 0;
            atMost += WRITES_NOTHING.matcher(would).find()
                    ? 0
                    : row.get("records").asInt();
        }
        int written = outcome.written().size();
        require(
                outcome.after().log().isEmpty() || (atLeast <= written && written <= atMost),
                repair,
                "names " + atLeast + " to " + atMost + " records, but has written " + written);
    }

    /** Runs a command, and runs it again with the flag that a refusal names. */
    private Repair carryOut(String command) throws Exception {
        TargetState before = readTarget();
        String line = command + " --json --execute";
        Run run = run(line);
        String error = run.json().path("error").asText();
        boolean isRefused = error.startsWith("nothing was changed");
        if (isRefused) {
            assertThat(readTarget()).as("the target after a refusal").isEqualTo(before);
            line += error.endsWith("--out-of-order") ? " --out-of-order" : " --force";
            run = run(line);
        }
        assertThat(run.json().has("error")).as("%s%s", run.out(), run.err()).isFalse();
        return new Repair(line, run.json(), isRefused, before);
    }

    private Outcome compare(Repair repair, Set<Event> given, List<String> warnings) throws Exception {
        Outcome outcome = new Outcome(repair.before(), readTarget(), history.all(), Set.copyOf(applied), given);
        require(
                outcome.undone().isEmpty() || isNamed(NAMES_UNDO, repair, warnings),
                repair,
                "has undone " + outcome.undone());
        require(
                outcome.repeated().isEmpty()
                        || form.has(Trait.REPEATS_HARMLESSLY)
                        || (repair.wasForced() && isNamed(NAMES_REPEAT, repair, warnings)),
                repair,
                "has repeated " + outcome.repeated());
        List<Event> late = outcome.written().stream().filter(this::isLate).toList();
        require(late.isEmpty() || repair.wasRefused(), repair, "has written " + late + " late without a flag");
        applied.addAll(given);
        return outcome;
    }

    /** Returns whether the sink had passed the event, and its write needs a flag by the rule of the reference. */
    private boolean isLate(Event event) {
        boolean comparesVersions = form.server() == SinkForm.Server.INDEX || config.containsKey("version.column");
        return !comparesVersions
                && event.fate() != Fate.APPLIED
                && applied.stream()
                        .filter(other -> form.runsStatements() || other.row() == event.row())
                        .anyMatch(other ->
                                !other.partition().equals(event.partition()) || other.offset() > event.offset());
    }

    /** A warning counts only if the operator had to accept it with a flag. */
    private static boolean isNamed(Pattern harm, Repair repair, List<String> warnings) {
        return repair.wasRefused() && warnings.stream().anyMatch(harm.asPredicate());
    }

    /** The run goes on after a violation, so that one report has all of them. */
    private void require(boolean holds, Repair repair, String otherwise) {
        if (!holds) {
            violations.add("* " + repair.line() + " " + otherwise);
        }
    }
}
