package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.core.RedactedException;
import java.util.concurrent.Callable;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The base of all subcommands. It chooses between text and JSON, and prints a failure as one line with an exit code.
 */
@Command(sortOptions = false, abbreviateSynopsis = true, footerHeading = "%nExamples:%n")
abstract class ReportingCommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    @Option(names = "--json", description = "Print the result as a JSON object.")
    boolean json;

    @Option(names = "--verbose", description = "Print advice, skipped checks, and warnings from sinks and clients.")
    boolean verbose;

    /** Returns the exit code. */
    abstract int run(Report report);

    /** Returns whether the warnings that a sink would log on a worker are printed even without --verbose. */
    boolean showsWarningsOfSinks() {
        return false;
    }

    @Override
    public final Integer call() {
        // This logger warns about each response for a partition that the consumer is no longer assigned.
        System.setProperty(
                "org.slf4j.simpleLogger.log.org.apache.kafka.clients.consumer.internals.OffsetFetcherUtils", "off");
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", verbose ? "warn" : "off");
        if (showsWarningsOfSinks()) {
            String level = "org.slf4j.simpleLogger.log.io.effectivelyonce";
            System.setProperty(level, "warn");
            // The report already shows the rejected records.
            System.setProperty(level + ".sink.DeadLetterReporter", "off");
        }
        try (Report report =
                new Report(spec.commandLine().getOut(), spec.commandLine().getErr(), json)) {
            report.nameSkippedChecks(verbose);
            try {
                return run(report);
            } catch (CommandException e) {
                report.error(e.getMessage());
                return e.exitCode();
            } catch (KafkaException e) {
                report.error(Texts.reasonOf(e));
            } catch (LinkageError e) {
                report.error("a plugin can't be loaded (" + e + "); add the jars that it needs to CLASSPATH");
            } catch (RuntimeException e) {
                report.error("unexpected " + e.getClass().getName() + "; please report this with its stack trace");
                spec.commandLine().getErr().println(RedactedException.of(e).stackTraceText());
            }
            return ExitCodes.FAILED;
        }
    }
}
