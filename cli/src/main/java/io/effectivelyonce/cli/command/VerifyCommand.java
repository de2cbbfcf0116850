package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.verify.Verification;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "verify",
        description = "Accounts for every outbox row and record, or compares a CDC replica with its source. Read-only.",
        footer = {
            "  effectively-once verify",
            "  effectively-once verify sink-business --since 7d --rate 5000",
            "  effectively-once verify sink-tables --rows"
        })
final class VerifyCommand extends AbstractQueryCommand {
    private static final int EXAMPLES_IN_TEXT = 3;
    /** Examples are kept in memory, which an empty copy of a large table must not exhaust. */
    private static final int EXAMPLES_IN_JSON = 10_000;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Start of the period to check, such as 6h or beginning. Default: 1d.")
    Optional<Instant> since = Optional.empty();

    @Option(names = "--rows", description = "Compare the sink's tables or indices with their source tables.")
    boolean rows;

    @Option(
            names = "--leave-out",
            paramLabel = "TABLE",
            description = "With --rows, exclude this source table, such as public.logs. Repeatable.")
    Set<String> leftOut = new HashSet<>();

    @Option(names = "--rate", paramLabel = "N", description = "Check at most this many records or rows per second.")
    Optional<Integer> rate = Optional.empty();

    @Option(
            names = "--acknowledge",
            paramLabel = "RECORD",
            description =
                    "Accept that the record at TOPIC:PARTITION:OFFSET follows a higher version or a delete. Repeatable.")
    List<RecordPosition> acknowledged = new ArrayList<>();

    @Override
    int run(Cluster cluster, Report report) {
        if (rate.filter(limit -> limit < 1).isPresent()) {
            throw CommandException.usage("--rate must be at least 1");
        }
        if (rows && (connectors.isEmpty() || since.isPresent())) {
            throw CommandException.usage(
                    "--rows compares all rows of one sink; specify the sink, and leave out --since");
        }
        if (!rows && !leftOut.isEmpty()) {
            throw CommandException.usage("--leave-out needs --rows");
        }
        int examples = json ? EXAMPLES_IN_JSON : EXAMPLES_IN_TEXT;
        Verification verification =
                new Verification(cluster, report, rate, values, verbose ? Integer.MAX_VALUE : examples);
        Instant start = since.orElse(Instant.now().minus(Duration.ofDays(1)));
        return ExitCodes.okIf(
                rows
                        ? verification.checkRows(connectors, leftOut)
                        : verification.checkEvents(connectors, start, acknowledged));
    }
}
