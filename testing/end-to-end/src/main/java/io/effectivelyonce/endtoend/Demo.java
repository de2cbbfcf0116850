package io.effectivelyonce.endtoend;

import io.effectivelyonce.endtoend.audit.Verdict;
import io.effectivelyonce.endtoend.environment.OutboxSource;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.localstack.connect.WorkerSettings;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bin/demo}: runs the whole pipeline on real servers under faults, and reports whether the guarantees held. */
@Command(
        name = "demo",
        description =
                "Places orders in PostgreSQL while the Connect worker is killed, offsets are reset and events are published again,"
                        + " and compares every table, topic, index and e-mail with the orders.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:nothing was lost, doubled or wrong, and the controls show that the faults were effective",
            "1:a guarantee was broken, or the run failed",
            "2:the command line is wrong"
        })
public final class Demo implements Callable<Integer> {
    @Option(
            names = "--orders",
            paramLabel = "N",
            defaultValue = "2000",
            description = "Orders to place, 2 or more (default: ${DEFAULT-VALUE}).")
    private int orders;

    @Option(
            names = "--seed",
            paramLabel = "S",
            description = "Repeats the orders and the times of the faults of the run with this seed.")
    private Long seed;

    @Option(
            names = "--source",
            paramLabel = "debezium|polling",
            defaultValue = "debezium",
            description = "The connector that publishes the outboxes (default: ${DEFAULT-VALUE}).")
    private OutboxSource source;

    @Option(
            names = "--bar",
            hidden = true,
            description = "Shows a progress bar. bin/demo sets this if the output is a terminal.")
    private boolean bar;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads the annotation, not the field
    private boolean help;

    @Spec
    private CommandSpec spec;

    private Demo() {}

    /** Runs the command line. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new Demo())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler(CliErrorHandler::tell)
                .execute(arguments));
    }

    @Override
    public Integer call() throws SQLException, IOException {
        if (orders < 2) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--orders is " + orders
                            + " but must be at least 2, because the last order is placed after the faults");
        }
        long began = System.nanoTime();
        Checkout checkout = Checkout.find();
        Path folder = Folder.emptied(checkout.target().resolve("demo"));
        RunResult result = run(checkout, folder, began);
        Path summary = folder.resolve("summary.json");
        result.summary().write(summary);
        System.out.println();
        DemoReport.of(result).forEach(System.out::println);
        System.out.println();
        System.out.println(result.verdict().text() + " after "
                + result.summary().seconds() + " seconds. Summary: " + fromHere(summary));
        return result.verdict() == Verdict.HELD ? 0 : 1;
    }

    private RunResult run(Checkout checkout, Path folder, long began) throws SQLException, IOException {
        long chosen = seed == null ? new SecureRandom().nextInt(1_000_000) : seed;
        Path stack = folder.resolve("stack");
        PrintStream screen = System.out;
        try (Terminal terminal = new Terminal(screen, orders, bar)) {
            terminal.tell("Seed " + chosen + "; logs in " + fromHere(stack.resolve("logs")));
            terminal.tell("Starting PostgreSQL, Kafka, Elasticsearch and a Connect worker");
            // The orders go on while the worker restarts, so a slow restart would leave none for the later faults.
            try (Pipeline pipeline = Pipeline.start(checkout, stack, WorkerSettings::quickRestarts, plan -> {})) {
                pipeline.createQueues();
                return new DemoScenario(pipeline, orders, chosen, terminal).run(source, began);
            }
        }
    }

    /** The path relative to the working directory, if it is below that. */
    private static Path fromHere(Path path) {
        Path here = Path.of("").toAbsolutePath();
        return path.startsWith(here) ? here.relativize(path) : path;
    }
}
