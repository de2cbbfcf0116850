package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/** One run of {@code verify}: finds what there is to check for each connector, and prints the accounts. */
public final class Verification {
    final Cluster cluster;
    final Report report;
    final RateLimit rate;

    private final boolean values;

    public Verification(Cluster cluster, Report report, Optional<Integer> perSecond, boolean values) {
        this.cluster = cluster;
        this.report = report;
        this.rate = new RateLimit(perSecond);
        this.values = values;
    }

    /** Returns whether everything is accounted for. Sources come first, as in the pipeline. */
    public boolean records(List<String> names, Instant since) {
        List<Account> sources = new ArrayList<>();
        List<Account> sinks = new ArrayList<>();
        List<String> others = new ArrayList<>();
        for (Connector connector : cluster.connectors(names)) {
            Optional<Sink> sink = cluster.asSink(connector);
            if (sink.isPresent()) {
                sinks.add(account(connector.name(), account -> new SinkCheck(this, sink.get(), account).run(since)));
            } else if (OutboxCheck.isFor(connector)) {
                sources.add(account(connector.name(), account -> OutboxCheck.run(this, connector, since, account)));
            } else if (names.isEmpty()) {
                others.add(connector.name());
            } else {
                throw CommandException.usage(connector + " is neither a sink of Effectively Once nor the source of an"
                        + " outbox; to check a followed table, name its sink and add --rows");
            }
        }
        List<Account> all = Stream.concat(sources.stream(), sinks.stream()).toList();
        print("connectors", "connector", Outcome.OF_RECORDS, all);
        if (!others.isEmpty()) {
            report.note("Not checked, as they have no outbox and are no sinks of Effectively Once: "
                    + String.join(", ", others));
        }
        if (all.stream().allMatch(account -> account.total() == 0 && account.isComplete())) {
            report.note("Nothing was checked: the range is empty. Begin earlier with --since.");
            return false;
        }
        return verdict(all, "Everything is accounted for.", "Not everything is accounted for.");
    }

    /** Returns whether the sink's tables or indices equal their sources. Further names are those of sources. */
    public boolean rows(List<String> names) {
        Sink sink = cluster.sink(names.get(0));
        List<Connector> sources = cluster.connectors(names.subList(1, names.size()));
        // all are mapped first, so that a refusal comes at once
        List<FollowedTable> tables = sink.topics().stream()
                .map(topic -> FollowedTable.of(sink, topic, sources, cluster))
                .toList();
        if (tables.isEmpty()) {
            throw CommandException.refused("no topic matches topics.regex of " + sink.name());
        }
        List<Account> all = tables.stream()
                .map(table -> account(table.source().toString(), account -> RowCheck.run(this, table, account)))
                .toList();
        print("tables", "table", Outcome.OF_ROWS, all);
        return verdict(
                all, "The copy equals its source.", "The copy differs from its source, or that can't be ruled out.");
    }

    /** False if Connect says that it doesn't run now. Of a file nothing is known. */
    boolean mayRun(Connector connector) {
        Connector now = connector.status().isPresent() ? cluster.connect().connector(connector.name()) : connector;
        return now.failures().isEmpty() && !now.is("STOPPED") && !now.is("PAUSED");
    }

    /** What can't be asked about one connector must not hide the others. */
    private static Account account(String name, Consumer<Account> check) {
        Account account = new Account(name);
        try {
            check.accept(account);
        } catch (CommandException | KafkaException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            account.leaveOut("cannot know: " + Texts.withoutInvalidValue(String.valueOf(e.getMessage())));
        }
        return account;
    }

    private void print(String name, String heading, List<Outcome> columns, List<Account> accounts) {
        report.table(
                name, accounts.stream().map(each -> each.row(heading, columns)).toList());
        report.table(
                "examples",
                accounts.stream()
                        .flatMap(each -> each.examples(heading, values).stream())
                        .toList());
    }

    private boolean verdict(List<Account> accounts, String good, String bad) {
        boolean complete = accounts.stream().allMatch(Account::isComplete);
        report.note(complete ? good : bad);
        return complete;
    }
}
