package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.repair.FileTarget;
import picocli.CommandLine.Option;

/** The options that choose a {@link FileTarget}. */
final class FileTargetOptions {
    @Option(
            names = "--same-target",
            description = "Confirm that the file points to the running connector's target, under a different address.")
    boolean sameTarget;

    @Option(
            names = "--rehearse",
            description =
                    "Do a test run against the copy or test service in the file, and leave the dead letters open.")
    boolean rehearse;

    FileTarget given() {
        if (sameTarget && rehearse) {
            throw CommandException.usage("specify either --same-target or --rehearse");
        }
        if (rehearse) {
            return FileTarget.COPY;
        }
        return sameTarget ? FileTarget.SAME : FileTarget.UNSTATED;
    }
}
