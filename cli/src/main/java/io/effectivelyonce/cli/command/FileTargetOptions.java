package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.repair.FileTarget;
import picocli.CommandLine.Option;

/** The options that choose a {@link FileTarget}. */
final class FileTargetOptions {
    @Option(names = "--same-target", description = "The file names the running connector's target by another address.")
    boolean sameTarget;

    @Option(names = "--rehearse", description = "The file names a copy or a test service, so close no dead letter.")
    boolean rehearse;

    FileTarget given() {
        if (sameTarget && rehearse) {
            throw CommandException.usage("give either --same-target or --rehearse");
        }
        if (rehearse) {
            return FileTarget.COPY;
        }
        return sameTarget ? FileTarget.SAME : FileTarget.UNSTATED;
    }
}
