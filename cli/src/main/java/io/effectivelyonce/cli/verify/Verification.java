package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.verify.Tally.Standing;
import io.effectivelyonce.core.config.OptionText;
import java.math.BigInteger;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** One run of {@code verify}. It finds what there is to check for each connector, and draws the conclusion from the tallies. */
public final class Verification {
    private static final List<String> OF_RECORDS =
            List.of("applied duplicate superseded filtered rejected dismissed waiting missing cannot-know".split(" "));
    private static final List<String> OF_ROWS =
            List.of("equal changing missing extra different cannot-know".split(" "));

    final Cluster cluster;
    final Report report;
    final RateLimit rate;

    private final boolean values;
    private final List<Tally> tables = new ArrayList<>();
    private final List<Connector> pipeline = new ArrayList<>();

    public Verification(Cluster cluster, Report report, Optional<Integer> perSecond, boolean values) {
        this.cluster = cluster;
        this.report = report;
        this.rate = new RateLimit(perSecond);
        this.values = values;
    }

    /** Checks the outbox rows and records of a period, and returns whether the run is green. Sources come first, as in the pipeline. */
    public boolean records(List<String> names, Instant since) {
        List<Connector> chosen = cluster.connectors(names);
        List<Connector> others = cluster.deployed().stream()
                .filter(other -> chosen.stream().noneMatch(each -> each.name().equals(other.name())))
                .toList();
        pipeline.addAll(chosen);
        pipeline.addAll(others);
        List<String> leftOut = new ArrayList<>();
        others.forEach(other -> leftOut.add(other + " (not named)"));
        List<Tally> tallies = new ArrayList<>();
        AtomicBoolean everUsed = new AtomicBoolean();
        for (Connector connector : chosen.stream()
                .sorted(Comparator.comparing(each -> !OutboxCheck.isFor(each)))
                .toList()) {
            Optional<Sink> sink = cluster.asSink(connector);
            if (sink.isPresent() || OutboxCheck.isFor(connector)) {
                tallies.add(tally(connector.name(), connector.name(), tally -> {
                    if (!connector.failures().isEmpty()) {
                        tally.fail(
                                "what waits behind its failure",
                                "It has failed; see: effectively-once status " + connector);
                    }
                    boolean used = sink.isPresent()
                            ? new SinkCheck(this, sink.get(), tally, since).run(pipeline)
                            : OutboxCheck.run(this, connector, since, tally);
                    everUsed.compareAndSet(false, used);
                }));
            } else if (names.isEmpty()) {
                leftOut.add(connector + " (" + omitted(connector) + ")");
            } else {
                throw CommandException.usage(connector + " is neither a sink of Effectively Once nor the source of an"
                        + " outbox; to check a followed table, name its sink and add --rows");
            }
        }
        report.table(
                "connectors",
                tallies.stream().map(each -> each.row("connector", OF_RECORDS)).toList());
        // a connector that was asked for by name has to be checked; in a whole pipeline, one that records nothing is
        // only named
        boolean blind = !everUsed.get()
                || (names.isEmpty() ? isBlind(tallies) : tallies.stream().anyMatch(each -> isBlind(List.of(each))));
        String period = since.equals(Instant.EPOCH) ? "" : " since " + since.truncatedTo(ChronoUnit.SECONDS);
        return conclude(tallies, leftOut, blind, period, "Everything is accounted for.");
    }

    /** What is left out of a connector that is neither an outbox nor one of our sinks. */
    private String omitted(Connector connector) {
        if (!FollowedTable.followsTables(connector)) {
            return "neither an outbox nor a sink of Effectively Once";
        }
        String changes = "changes that never reached Kafka";
        try {
            return FollowedTable.captured(connector, cluster).stream()
                    .filter(topic -> !hasReader(FollowedTable.routed(connector, topic)))
                    .map(topic -> ", the table of " + topic + ", which no known sink reads")
                    .reduce(changes, String::concat);
        } catch (CommandException | KafkaException e) {
            return changes + ", any table that no sink reads";
        }
    }

    /** Whether any connector of the pipeline subscribes to the topic. */
    boolean hasReader(String topic) {
        return pipeline.stream().anyMatch(connector -> subscribes(connector, topic));
    }

    private boolean subscribes(Connector connector, String topic) {
        try {
            Map<String, String> options = cluster.worker()
                    .resolve(Map.of(
                            "topics", OptionText.text(connector.config(), "topics"),
                            "topics.regex", OptionText.text(connector.config(), "topics.regex")));
            return OptionText.list(options, "topics").contains(topic) || topic.matches(options.get("topics.regex"));
        } catch (CommandException | KafkaException e) {
            return false; // the topic is then named as left out
        }
    }

    /** Compares a sink's tables or indices with their sources, and returns whether the run is green. Further names are those of sources. */
    public boolean rows(List<String> names) {
        Sink sink = cluster.sink(names.get(0));
        List<Connector> sources = cluster.connectors(names.subList(1, names.size()));
        // all are mapped first, so that a refusal comes at once
        List<FollowedTable> followed = FollowedTable.topics(sink, sources).stream()
                .map(topic -> FollowedTable.of(sink, topic, sources))
                .toList();
        if (followed.isEmpty()) {
            throw CommandException.refused("no topic matches topics.regex of " + sink.name());
        }
        followed.forEach(table -> compare(table, Optional.empty()));
        boolean blind = sum(tables, Standing.values()) == 0 || tables.stream().anyMatch(each -> isBlind(List.of(each)));
        return conclude(List.of(), List.of(), blind, "", "The copy equals its source.");
    }

    /** Compares the rows with these keys, or all rows. */
    void compare(FollowedTable table, Optional<Set<String>> keys) {
        tables.add(
                tally(table.source().toString(), table.sink().name(), tally -> RowCheck.run(this, table, keys, tally)));
    }

    /** False if Connect says that it doesn't run now. Of a file nothing is known. */
    boolean mayRun(Connector connector) {
        Connector now = connector.status().isPresent() ? cluster.connect().connector(connector.name()) : connector;
        return now.failures().isEmpty() && !now.is("STOPPED") && !now.is("PAUSED");
    }

    /** What can't be asked about one connector must not hide the others. */
    private static Tally tally(String name, String connector, Consumer<Tally> check) {
        Tally tally = new Tally(name, connector);
        try {
            check.accept(tally);
        } catch (CommandException | KafkaException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            tally.fail(tally.total() == 0 ? "all of it" : "the rest", "cannot know: " + Texts.messageOf(e));
        }
        return tally;
    }

    /** Whether there was something to check, and none of it could be. */
    private static boolean isBlind(List<Tally> tallies) {
        return sum(tallies, Standing.CORRECT, Standing.WRONG) == 0 && sum(tallies, Standing.UNCHECKABLE) > 0;
    }

    private static long sum(List<Tally> tallies, Standing... standings) {
        return tallies.stream().mapToLong(each -> each.count(standings)).sum();
    }

    private boolean conclude(
            List<Tally> connectors, List<String> otherStages, boolean blind, String period, String complete) {
        if (!tables.isEmpty()) {
            report.table(
                    "tables",
                    tables.stream().map(each -> each.row("table", OF_ROWS)).toList());
        }
        List<Tally> all = Stream.concat(connectors.stream(), tables.stream()).toList();
        String heading = connectors.isEmpty() ? "table" : "connector";
        report.table(
                "examples",
                all.stream().flatMap(each -> each.examples(heading, values)).toList());
        List<String> leftOut = Stream.concat(
                        all.stream().flatMap(each -> each.omissions().stream()), otherStages.stream())
                .toList();
        long correct = sum(all, Standing.CORRECT);
        long wrong = sum(all, Standing.WRONG);
        long unchecked = sum(all, Standing.values()) - correct - wrong;
        boolean alarm = all.stream().anyMatch(Tally::needsAttention);
        String verdict = leftOut.isEmpty() ? complete : "Nothing wrong was found.";
        if (alarm || blind) {
            verdict = alarm || correct > 0 ? "This needs attention." : "Nothing was checked.";
        }
        report.json(
                "summary",
                Map.of(
                        "correct",
                        BigInteger.valueOf(correct),
                        "wrong",
                        BigInteger.valueOf(wrong),
                        "not-checked",
                        BigInteger.valueOf(unchecked),
                        "left-out",
                        leftOut));
        report.note(correct + " correct, " + wrong + " wrong, " + unchecked + " not checked" + period + ". " + verdict
                + (leftOut.isEmpty() ? "" : " Left out: " + String.join("; ", leftOut) + "."));
        return !alarm && !blind;
    }
}
