package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.Report;
import io.effectivelyonce.cli.sink.Cluster;
import io.effectivelyonce.cli.sink.ClusterOptions;
import picocli.CommandLine.Mixin;

/** A subcommand that operates on a running pipeline. It declares the options for connecting to Connect and Kafka. */
abstract class AbstractCommand extends ReportingCommand {
    static final String NAME_OR_FILE = "Connector name, or path to its .json or .properties file.";
    static final String ALL_BY_DEFAULT = NAME_OR_FILE + " Default: all.";
    static final String VALUES = "Include record contents in the output.";

    @Mixin
    ClusterOptions options = new ClusterOptions();

    /** Returns the exit code. */
    abstract int run(Cluster cluster, Report report);

    @Override
    final int run(Report report) {
        try (Cluster cluster = new Cluster(options, report)) {
            return run(cluster, report);
        }
    }
}
