package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connect.Connector;
import io.effectivelyonce.cli.connectortest.ConnectorTester;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ExitCodes;
import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.ClusterOptions;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.config.IsolationLevel;
import io.effectivelyonce.sink.inspect.TestTarget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "test",
        description = "Runs records from a file through a connector into a test target, without Kafka or a worker,"
                + " and then redelivers them to simulate a producer retry.",
        footer = {
            "  effectively-once test ledger.json --records orders.jsonl \\%n"
                    + "    --target jdbc:postgresql://localhost/test --user test",
            "",
            "A line of the file:",
            "  {\"key\": \"7\", \"headers\": {\"id\": \"a1\"}, \"value\": {}, \"expect\": \"applied\"}"
        })
final class TestCommand extends ReportingCommand {
    private static final String PASSWORD = "EFFECTIVELY_ONCE_TARGET_PASSWORD";
    private static final Pattern ADDRESS_OPTION =
            Pattern.compile(".*(connection|http|http\\.api|reconcile)\\.url|smtp\\.(host|port)");

    @Parameters(paramLabel = "CONFIG", description = "The connector's .json or .properties file.")
    Path config;

    @Option(
            names = "--records",
            paramLabel = "FILE",
            required = true,
            description = "Test records, one JSON object per line.")
    Path records;

    @Option(
            names = "--target",
            paramLabel = "URL",
            required = true,
            description =
                    "The database, search server, HTTP service or smtp://HOST:PORT to write to. The connector's own"
                            + " target is never used.")
    String target;

    @Option(
            names = "--delivery-table",
            paramLabel = "URL",
            description = "The database for an HTTP or SMTP sink's delivery table.")
    Optional<String> deliveryTable = Optional.empty();

    @Option(names = "--user", paramLabel = "NAME", description = "User name for the database or search server.")
    Optional<String> user = Optional.empty();

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "That user's password, if not in " + PASSWORD + ".")
    Optional<Path> passwordFile = Optional.empty();

    @Option(
            names = "--set",
            paramLabel = "OPTION=VALUE",
            description = "Override a connector option for this test. Repeatable.")
    Map<String, String> changedOptions = new HashMap<>();

    @Option(names = "--no-retry", description = "Deliver each record only once.")
    boolean noRetry;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for a record's outcome. Default: ${DEFAULT-VALUE}.")
    int timeout = 90;

    @Option(
            names = "--worker-config",
            paramLabel = "FILE",
            description = "Worker properties, for converters and config providers.")
    Optional<Path> workerConfig = Optional.empty();

    @Option(
            names = "--plugin-path",
            paramLabel = "DIR",
            description = "Directory with additional converters and transforms.")
    List<Path> pluginPath = new ArrayList<>();

    @Override
    int run(Report report) {
        try (Cluster cluster = new Cluster(ClusterOptions.withoutServers(workerConfig, pluginPath), report)) {
            cluster.worker().assumeDefaultHeaderConverter();
            Sink configured = cluster.requireSink(new Connector(ConfigFiles.connector(config), Optional.empty()));
            Sink sink = cluster.requireSink(new Connector(testOptions(configured), Optional.empty()));
            return ExitCodes.okIf(
                    new ConnectorTester(sink, Duration.ofSeconds(timeout), report).run(records, !noRetry));
        }
    }

    @Override
    boolean showsWarningsOfSinks() {
        return true;
    }

    private Map<String, String> testOptions(Sink configured) {
        if (changedOptions.keySet().stream().anyMatch(ADDRESS_OPTION.asMatchPredicate())) {
            throw CommandException.usage("--set can't change where the test writes; use --target or --delivery-table");
        }
        Optional<String> password = passwordFile
                .map(ConfigFiles::password)
                .or(() -> Optional.ofNullable(System.getenv(PASSWORD)))
                .filter(secret -> user.isPresent());
        Map<String, String> options = configured.optionsFor(new TestTarget(target, deliveryTable, user, password));
        // The test never connects to Kafka, so the secrets in Kafka's client options need not be resolvable.
        options.keySet().removeIf(option -> option.matches("(consumer|producer|admin)\\.override\\..*"));
        options.put(IsolationLevel.OPTION, IsolationLevel.READ_COMMITTED);
        options.putAll(changedOptions);
        boolean hasTable = !options.getOrDefault("delivery.table", "").isBlank();
        if (hasTable != deliveryTable.isPresent()) {
            throw CommandException.usage(
                    hasTable
                            ? "the connector has a delivery table, which a test never writes to; specify the JDBC"
                                    + " URL of a test database with --delivery-table"
                            : "the connector has no delivery.table; leave out --delivery-table");
        }
        return options;
    }
}
