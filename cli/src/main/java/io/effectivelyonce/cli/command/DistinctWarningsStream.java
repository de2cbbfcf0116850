package io.effectivelyonce.cli.command;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prints each logged warning only once. Warnings can repeat because a subcommand may validate a configuration twice, or
 * convert a record both to inspect it and to write it.
 */
final class DistinctWarningsStream extends PrintStream {
    private final Set<String> printed = ConcurrentHashMap.newKeySet();

    DistinctWarningsStream(PrintStream out) {
        super(out, true, StandardCharsets.UTF_8);
    }

    @Override
    public void println(String line) {
        if (line == null || !line.contains("WARN ") || printed.add(line)) {
            super.println(line);
        }
    }
}
