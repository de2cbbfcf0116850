package io.effectivelyonce.cli.sink;

import io.effectivelyonce.cli.connect.ConfigFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The command-line options for the addresses and credentials of Connect and Kafka. */
public final class ClusterOptions {
    @Option(
            names = "--connect",
            paramLabel = "URL",
            defaultValue = "${env:EFFECTIVELY_ONCE_CONNECT}",
            description = "REST URL of any Connect worker. Default: EFFECTIVELY_ONCE_CONNECT.")
    Optional<String> connect = Optional.empty();

    @Option(
            names = "--worker-config",
            paramLabel = "FILE",
            defaultValue = "${env:EFFECTIVELY_ONCE_WORKER_CONFIG}",
            description = "Worker properties, for the Kafka connection, converters and config providers. Default:"
                    + " EFFECTIVELY_ONCE_WORKER_CONFIG.")
    Optional<Path> workerConfig = Optional.empty();

    @Option(
            names = "--bootstrap-server",
            paramLabel = "HOST:PORT",
            description = "Kafka brokers, if different from the worker's.")
    Optional<String> bootstrap = Optional.empty();

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            defaultValue = "${env:EFFECTIVELY_ONCE_COMMAND_CONFIG}",
            description = "Kafka client properties with your own credentials, as for Kafka's tools. Default:"
                    + " EFFECTIVELY_ONCE_COMMAND_CONFIG.")
    Optional<Path> commandConfig = Optional.empty();

    @Option(
            names = "--plugin-path",
            paramLabel = "DIR",
            description = "Directory with converters and transforms that are not in the worker's plugin.path.")
    List<Path> pluginPath = new ArrayList<>();

    @Option(
            names = "--user",
            paramLabel = "NAME",
            defaultValue = "${env:EFFECTIVELY_ONCE_USER}",
            description = "User name for the Connect REST API. Default: EFFECTIVELY_ONCE_USER.")
    Optional<String> user = Optional.empty();

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "That user's password, if not in EFFECTIVELY_ONCE_PASSWORD.")
    Optional<Path> passwordFile = Optional.empty();

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "PEM certificates to trust for Connect, if not the worker's trust store.")
    Optional<Path> authorities = Optional.empty();

    /** Returns the options for a subcommand that contacts neither Connect nor Kafka. */
    public static ClusterOptions withoutServers(Optional<Path> workerConfig, List<Path> pluginPath) {
        ClusterOptions options = new ClusterOptions();
        options.workerConfig = workerConfig;
        options.pluginPath = pluginPath;
        return options;
    }

    Optional<String> login() {
        return user.map(name -> name + ":"
                + passwordFile
                        .map(ConfigFiles::password)
                        .orElseGet(() -> System.getenv().getOrDefault("EFFECTIVELY_ONCE_PASSWORD", "")));
    }
}
