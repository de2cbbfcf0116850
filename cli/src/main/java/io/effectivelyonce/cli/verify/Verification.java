package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.ReportTable;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.verify.Tally.Grade;
import io.effectivelyonce.cli.verify.Tally.Omission;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.core.config.RawOptions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * One run of {@code verify}. It chooses the check for each connector, and prints the results with their
 * {@link RunVerdict}.
 */
public final class Verification {
    /** The members that the JSON of each connector has. {@link #ROW_COUNTS} has those of each table. */
    private static final List<String> RECORD_COUNTS =
            List.of("applied duplicate superseded filtered rejected dismissed waiting missing cannot-know".split(" "));

    private static final List<String> ROW_COUNTS =
            List.of("equal changing missing extra different cannot-know".split(" "));

    /** The clocks of the databases, the brokers and the producers may differ by this much. */
    static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    final Cluster cluster;
    final Report report;
    final RateLimit rate;
    /** The connectors that the operator has named, followed by all others that Connect has. */
    final List<Connector> pipeline = new ArrayList<>();

    /** The records whose falling version the operator has acknowledged. */
    final Set<RecordPosition> acknowledgedFalls = new HashSet<>();

    private final boolean withValues;
    private final int maxExamples;
    private final MemoryLimit memoryOfExamples = new MemoryLimit("the examples", "");
    private final List<Tally> connectors = new ArrayList<>();
    private final List<Tally> tables = new ArrayList<>();
    private final List<Omission> uncheckedConnectors = new ArrayList<>();
    private final List<String> unnamedConnectors = new ArrayList<>();
    /** True if an outbox could be read, or a checked sink's topic has a record or a known source. */
    private boolean hasFoundInput;

    /** @param maxExamples how many records or rows to list for each outcome of a connector or table */
    public Verification(
            Cluster cluster, Report report, Optional<Integer> perSecond, boolean withValues, int maxExamples) {
        this.cluster = cluster;
        this.report = report;
        this.rate = new RateLimit(perSecond);
        this.withValues = withValues;
        this.maxExamples = maxExamples;
    }

    /**
     * Checks the outbox rows and the records of a period, first for the sources and then for the sinks. Returns whether
     * the run has succeeded.
     */
    public boolean checkEvents(List<String> names, Instant since, List<RecordPosition> acknowledged) {
        acknowledgedFalls.addAll(acknowledged);
        List<Connector> chosen = new ArrayList<>(cluster.connectors(names));
        // False sorts before true, so the sources come first.
        chosen.sort(Comparator.comparing(each -> !each.readsOutbox()));
        pipeline.addAll(chosen);
        for (Connector other : cluster.deployed()) {
            if (chosen.stream().noneMatch(each -> each.name().equals(other.name()))) {
                pipeline.add(other);
                unnamedConnectors.add(other.name());
            }
        }
        boolean anyLacksEvidence = false;
        for (Connector connector : chosen) {
            Optional<Sink> sink = cluster.asSink(connector);
            if (sink.isPresent() || connector.readsOutbox()) {
                int earlierTables = tables.size();
                Tally records =
                        tally(connector.name(), connector.name(), tally -> check(connector, sink, since, tally));
                connectors.add(records);
                anyLacksEvidence |=
                        RunVerdict.lacksEvidence(List.of(records), tables.subList(earlierTables, tables.size()));
            } else if (names.isEmpty()) {
                uncheckedConnectors.add(new Omission(connector.name(), omissions(connector)));
            } else {
                throw CommandException.usage(connector + " is neither an Effectively Once sink nor an"
                        + " outbox source; to check a replicated table, specify its sink and add --rows");
            }
        }
        report.table("connectors", rows(connectors, "connector", RECORD_COUNTS));
        // Each named connector must be checkable. In a whole pipeline, one that leaves no evidence is only listed.
        boolean lacksEvidence = names.isEmpty() ? RunVerdict.lacksEvidence(connectors, tables) : anyLacksEvidence;
        String period = since.equals(Instant.EPOCH) ? "" : " since " + since.truncatedTo(ChronoUnit.SECONDS);
        return conclude(lacksEvidence || !hasFoundInput, period, "Everything is accounted for.");
    }

    private void check(Connector connector, Optional<Sink> sink, Instant since, Tally tally) {
        if (!connector.failures().isEmpty()) {
            tally.fail(
                    "what waits behind its failure",
                    "It has failed; see: " + PrintedCommand.of("status", connector.name()));
        }
        hasFoundInput |= sink.isPresent()
                ? new SinkCheck(this, sink.get(), tally, since).run()
                : OutboxCheck.run(this, connector, since, tally);
    }

    /** Describes what is left unchecked of a connector that is neither the source of an outbox nor one of our sinks. */
    private List<String> omissions(Connector connector) {
        if (!CapturedTables.areCapturedBy(connector)) {
            return List.of("neither an outbox nor an Effectively Once sink");
        }
        Supplier<List<String>> unread = () -> new CapturedTables(connector, cluster.worker())
                .topics().stream()
                        .filter(topic -> !hasReader(FollowedTable.routed(connector, topic, cluster.worker())))
                        .map(topic -> "the table of " + topic + ", which no known sink reads")
                        .toList();
        List<String> parts =
                new ArrayList<>(List.of("the comparison of its tables with their replicas, which needs --rows"));
        parts.addAll(report.check("which topics have a reader", unread, List.of("any table that no sink reads")));
        return parts;
    }

    /**
     * Returns whether a connector of the pipeline subscribes to the topic. A subscription that can't be resolved here
     * doesn't count.
     */
    boolean hasReader(String topic) {
        return pipeline.stream()
                .anyMatch(each -> report.check("which topics have a reader", () -> subscribes(each, topic), false));
    }

    private boolean subscribes(Connector connector, String topic) {
        // Without their prefix, the option topics has the empty name, and topics.regex is ".regex".
        Map<String, String> options = cluster.worker().resolve(ConfigFiles.under("topics", connector.config()));
        return RawOptions.list(options, "").contains(topic) || topic.matches(RawOptions.text(options, ".regex"));
    }

    /**
     * Compares the tables or indices of the first named connector with their sources, which the other names may give.
     * Returns whether they are equal. A table that can't be compared fails the run, unless the operator leaves it out.
     */
    public boolean checkRows(List<String> names, Set<String> leftOut) {
        Sink sink = cluster.sink(names.get(0));
        // All source tables are looked up first, so that the command isn't refused after a long comparison.
        List<FollowedTable> followed = FollowedTable.all(sink, sourcesAfter(sink, names));
        if (followed.isEmpty()) {
            throw CommandException.refused("no topic matches topics.regex of " + sink.name());
        }
        List<String> sources =
                followed.stream().map(table -> table.source().toString()).toList();
        if (!sources.containsAll(leftOut)) {
            throw CommandException.usage("--leave-out takes one of " + String.join(", ", sources));
        }
        for (FollowedTable table : followed) {
            String source = table.source().toString();
            tables.add(tally(source, sink.name(), tally -> {
                if (leftOut.contains(source)) {
                    tally.leaveOut("all of it, because of --leave-out");
                    return;
                }
                RowCheck.run(this, table, Optional.empty(), tally);
                if (tally.isWhollyLeftOut() || table.hasOtherKey()) {
                    tally.addProblem("Its rows can't be compared. To accept that, add: "
                            + PrintedCommand.option("--leave-out", source));
                }
            }));
        }
        // Each table must be checkable, unless it is empty or left out.
        boolean anyLacksEvidence =
                tables.stream().anyMatch(table -> RunVerdict.lacksEvidence(List.of(table), List.of()));
        return conclude(anyLacksEvidence || leftOut.containsAll(sources), "", "The replica matches its source.");
    }

    /** Returns the connectors that are named after the sink, or all that Connect has if there are none. */
    private List<Connector> sourcesAfter(Sink sink, List<String> names) {
        List<Connector> others = cluster.connectors(names.subList(1, names.size()));
        if (names.size() > 1
                && others.stream().anyMatch(each -> each.kind().sink().isPresent())) {
            throw CommandException.usage("--rows compares one sink at a time, so only a source may follow "
                    + sink.name() + "; run the command once for each sink");
        }
        return others;
    }

    /** Compares the rows with these keys, or all rows if no keys are given. */
    void compare(FollowedTable table, Optional<Set<Map<String, String>>> keys) {
        String name = table.source().toString();
        tables.add(tally(name, table.sink().name(), tally -> RowCheck.run(this, table, keys, tally)));
    }

    /**
     * Returns false if Connect reports that the connector has failed, or is stopped or paused. A connector from a file
     * is assumed to run.
     */
    boolean mayRun(Connector connector) {
        Connector now = connector.isDeployed() ? cluster.connect().connector(connector.name()) : connector;
        return now.failures().isEmpty() && !now.is("STOPPED") && !now.is("PAUSED");
    }

    /**
     * Runs a check. If the check fails, the failure becomes part of its tally, so that it doesn't hide the other
     * connectors' results.
     */
    private Tally tally(String name, String connector, Consumer<Tally> check) {
        Tally tally = new Tally(name, connector, maxExamples, memoryOfExamples, withValues);
        report.nameInProgress(connector);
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

    private static List<ReportRow> rows(List<Tally> tallies, String heading, List<String> members) {
        return tallies.stream().map(each -> each.row(heading, members)).toList();
    }

    /**
     * Prints the examples, the totals and the verdict, and returns whether the run has succeeded.
     *
     * @param checkedTooLittle whether too little could be checked for the run to succeed
     * @param period the words about the period in the last line; may be empty
     */
    private boolean conclude(boolean checkedTooLittle, String period, String verdictIfComplete) {
        if (!tables.isEmpty()) {
            report.table("tables", rows(tables, "table", ROW_COUNTS));
        }
        List<Tally> all = Stream.concat(connectors.stream(), tables.stream()).toList();
        String heading = connectors.isEmpty() ? "table" : "connector";
        try (ReportTable examples = report.beginTable("examples")) {
            all.stream().flatMap(each -> each.examples(heading)).forEach(examples::add);
        }
        long omitted = all.stream().mapToLong(Tally::omittedExamples).sum();
        if (omitted > 0) {
            report.message("And " + omitted + " more; --verbose lists all that fit into the heap.");
        }
        List<Omission> leftOut = Stream.concat(all.stream().map(Tally::omission), uncheckedConnectors.stream())
                .filter(each -> !each.parts().isEmpty())
                .toList();
        long correct = Tally.sum(all, Grade.CORRECT);
        long wrong = Tally.sum(all, Grade.WRONG);
        long unchecked = Tally.sum(all, Grade.values()) - correct - wrong;
        boolean listsOmissions = !leftOut.isEmpty() || !unnamedConnectors.isEmpty();
        RunVerdict verdict = RunVerdict.of(all, checkedTooLittle, listsOmissions);
        ReportRow counts =
                new ReportRow().cell("correct", correct).cell("wrong", wrong).cell("not-checked", unchecked);
        Map<String, Object> summary = counts.json();
        summary.put(
                "left-out",
                Stream.concat(
                                leftOut.stream().map(Omission::json),
                                unnamedConnectors.stream().map(name -> name + " (not named)"))
                        .toList());
        report.json("summary", summary);
        report.message(correct + " correct, " + wrong + " wrong, " + unchecked + " not checked" + period + ". "
                + verdict.text(verdictIfComplete));
        printLeftOut(leftOut);
        return verdict.isSuccess();
    }

    private void printLeftOut(List<Omission> leftOut) {
        List<String> lines =
                new ArrayList<>(leftOut.stream().flatMap(Omission::lines).toList());
        if (!unnamedConnectors.isEmpty()) {
            lines.add(unnamedConnectors.size() + (unnamedConnectors.size() == 1 ? " connector" : " connectors")
                    + " that you didn't specify");
        }
        report.list("Left out of this check:", lines);
    }
}
