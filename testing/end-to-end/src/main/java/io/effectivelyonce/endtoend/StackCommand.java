package io.effectivelyonce.endtoend;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bin/stack}: runs the stack of the demo in the background, for trying configurations by hand. */
@Command(
        name = "stack",
        synopsisSubcommandLabel = "(up | down | status | env)",
        description =
                "Runs PostgreSQL, MariaDB, Kafka, Elasticsearch, Mailpit and a Connect worker with the plugins of this checkout in the background.")
public final class StackCommand implements Runnable {
    private static final Limit START = Limit.ofSeconds(300);
    private static final Limit STOP = Limit.ofSeconds(120);

    private final PrintStream out = System.out;

    @Option(
            names = "--folder",
            hidden = true,
            description = "The folder for its data and its state. A second stack needs another one.")
    private Path folder = Checkout.find().target().resolve("stack");

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    @SuppressWarnings("UnusedVariable") // picocli reads the annotation, not the field
    private boolean help;

    @Spec
    private CommandSpec spec;

    private StackCommand() {}

    /** Runs the command line. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new StackCommand())
                .setExecutionExceptionHandler(CliErrorHandler::tell)
                .execute(arguments));
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "The command is missing: up, down, status or env");
    }

    @Command(description = "Starts the stack with empty databases and topics, and returns when it is ready.")
    int up() throws IOException {
        Optional<StackState.Running> running = state().running();
        if (running.isEmpty()) {
            Folder.emptied(folder);
            Process keeper = startKeeper();
            START.await(
                    () -> state().running().isPresent() || !keeper.isAlive(), () -> "the stack is not ready: " + log());
            running = state().running();
        }
        if (running.isEmpty()) {
            spec.commandLine().getErr().println("The stack did not start. " + log() + " says why.");
            return 1;
        }
        running.get().print(out);
        return 0;
    }

    @Command(description = "Stops the stack, and returns when all its processes have ended.")
    int down() throws IOException {
        Optional<StackState.Running> running = state().running();
        if (running.isEmpty()) {
            out.println("Nothing runs.");
            return 0;
        }
        ProcessHandle keeper = running.get().keeper();
        keeper.destroy();
        STOP.await(() -> !keeper.isAlive(), () -> "process " + keeper.pid() + " has not ended; " + log());
        state().forget();
        out.println("Stopped.");
        return 0;
    }

    @Command(description = "Shows the addresses of the running stack. The exit code is 1 if none is running.")
    int status() throws IOException {
        Optional<StackState.Running> running = state().running();
        running.ifPresentOrElse(each -> each.print(out), () -> out.println("Nothing runs. bin/stack up starts it."));
        return running.isPresent() ? 0 : 1;
    }

    @Command(
            description =
                    "Prints the shell commands that set the manual's variables, and put its programs on the PATH.")
    int env() throws IOException {
        if (state().running().isEmpty()) {
            spec.commandLine().getErr().println("Nothing runs. bin/stack up starts it.");
            return 1;
        }
        out.print(Files.readString(ManualStack.variablesFile(folder)));
        return 0;
    }

    @Command(
            hidden = true,
            description = "Runs the stack until the process is ended. The command up starts this in the background.")
    void keep() throws IOException, SQLException, InterruptedException {
        try (ManualStack stack = ManualStack.start(Checkout.find(), folder)) {
            state().remember(stack);
            new CountDownLatch(1).await();
        }
    }

    private Process startKeeper() throws IOException {
        Files.createDirectories(folder);
        ProcessHandle.Info self = ProcessHandle.current().info();
        // a separate session, so that neither Ctrl-C nor closing the terminal ends it
        List<String> command = new ArrayList<>(List.of("setsid", self.command().orElseThrow()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-XX:"))
                .forEach(command::add);
        command.add("-Dproject.root=" + Checkout.find().root());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), StackCommand.class.getName()));
        command.addAll(List.of("--folder", folder.toString(), "keep"));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
    }

    private StackState state() {
        return new StackState(folder.resolve("state.json"));
    }

    private Path log() {
        return folder.resolve("keeper.log");
    }
}
