package io.effectivelyonce.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.cli.kafka.KafkaClassPreloader;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.core.PluginVersion;
import io.effectivelyonce.core.PrintableText;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The entry point of the CLI {@code effectively-once}. */
@Command(
        name = "effectively-once",
        description = "Inspects and repairs Effectively Once sinks. Without --execute, a repair is a dry run.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:something needs attention, or was rejected as unsafe",
            "2:usage error",
            "3:the command could not be completed"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  effectively-once status --connect http://localhost:8083 \\%n    --worker-config worker.properties",
            "  effectively-once trace --help"
        })
public final class EffectivelyOnce {
    private static final List<Class<?>> COMMANDS = List.of(
            StatusCommand.class,
            TraceCommand.class,
            VerifyCommand.class,
            PreviewCommand.class,
            TestCommand.class,
            DeadLetters.class,
            Unknown.class,
            ReplayCommand.class,
            SkipCommand.class,
            ReapplyCommand.class,
            AcknowledgeCommand.class,
            ListDecisionsCommand.class,
            MoveIndexCommand.class,
            Completion.class);

    @Command(
            name = "dead-letters",
            description = "Lists, redrives or dismisses records in the dead letter queue (DLQ).",
            footerHeading = "%nExamples:%n",
            footer = "  effectively-once dead-letters list",
            subcommands = {ListDeadLettersCommand.class, RedriveCommand.class, DismissCommand.class})
    static final class DeadLetters {}

    @Command(
            name = "unknown",
            description = "Lists or resolves HTTP requests and emails that are in doubt.",
            footerHeading = "%nExamples:%n",
            footer = "  effectively-once unknown list",
            subcommands = {ListUnknownCommand.class, DecideCommand.class})
    static final class Unknown {}

    @Command(
            name = "completion",
            description = "Prints a completion script for bash and zsh.",
            footerHeading = "%nExamples:%n",
            footer = "  source <(effectively-once completion)")
    static final class Completion implements Runnable {
        @Spec
        CommandSpec spec;

        @Override
        public void run() {
            spec.commandLine().getOut().println(AutoComplete.bash("effectively-once", commandLine()));
        }
    }

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    boolean help;

    @Option(names = "--version", versionHelp = true, description = "Show the version.")
    boolean version;

    private EffectivelyOnce() {}

    public static void main(String[] arguments) {
        System.setErr(new DistinctWarningsStream(System.err));
        KafkaClassPreloader.preloadProtocol();
        System.exit(run(new PrintWriter(System.out, true, UTF_8), new PrintWriter(System.err, true, UTF_8), arguments));
    }

    /** Returns the exit code. */
    public static int run(PrintWriter out, PrintWriter err, String... arguments) {
        CommandLine line = commandLine(arguments)
                .setOut(out)
                .setErr(err)
                .setUsageHelpWidth(80)
                .setUsageHelpLongOptionsMaxWidth(24)
                .setExpandAtFiles(false) // A record key may begin with @.
                .setAllowOptionsAsOptionParameters(hasAttachedDash(arguments))
                .registerConverter(Instant.class, new TimeConverter())
                .registerConverter(RecordPosition.class, EffectivelyOnce::position)
                .setParameterExceptionHandler((problem, given) -> wrongUsage(problem, err));
        line.getCommandSpec().version("effectively-once " + PluginVersion.of(EffectivelyOnce.class));
        return line.execute(arguments);
    }

    /**
     * Returns whether an argument is like {@code --id=-h7}. Picocli would refuse that value as an option. Other command
     * lines keep that check, because it finds a forgotten value.
     */
    private static boolean hasAttachedDash(String... arguments) {
        return Stream.of(arguments).anyMatch(argument -> argument.matches("(?s)--[a-z-]+=-.*"));
    }

    private static RecordPosition position(String text) {
        return RecordPosition.parse(text)
                .orElseThrow(() -> new TypeConversionException("specify a record as TOPIC:PARTITION:OFFSET"));
    }

    /**
     * Registers only the subcommand that the arguments name, if they name one, because reading all options takes
     * noticeable time.
     */
    private static CommandLine commandLine(String... arguments) {
        List<Class<?>> named = COMMANDS.stream()
                .filter(command -> arguments.length > 0
                        && command.getAnnotation(Command.class).name().equals(arguments[0]))
                .toList();
        CommandLine line = new CommandLine(new EffectivelyOnce());
        (named.isEmpty() ? COMMANDS : named).forEach(line::addSubcommand);
        return line;
    }

    /** Leaves out the value of an unknown option, because it may be a secret, as with --password. */
    private static String withoutValues(CommandLine.ParameterException problem) {
        return problem instanceof CommandLine.UnmatchedArgumentException unmatched && unmatched.isUnknownOption()
                ? "Unknown option: '" + unmatched.getUnmatched().get(0).split("=", 2)[0] + "'"
                : problem.getMessage();
    }

    private static int wrongUsage(CommandLine.ParameterException problem, PrintWriter err) {
        CommandLine command = problem.getCommandLine();
        err.println("effectively-once: " + PrintableText.of(withoutValues(problem)) + "; see "
                + command.getCommandSpec().qualifiedName() + " --help");
        if (!command.getSubcommands().isEmpty()
                && !CommandLine.UnmatchedArgumentException.printSuggestions(problem, err)) {
            command.usage(err);
        }
        return ExitCodes.USAGE;
    }
}
