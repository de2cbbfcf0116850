package io.effectivelyonce.cli.command;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A read-only subcommand that accepts any number of connectors. It hides the contents of records unless the operator
 * requests them.
 */
abstract class AbstractQueryCommand extends AbstractCommand {
    @Parameters(paramLabel = "CONNECTOR", description = ALL_BY_DEFAULT)
    List<String> connectors = new ArrayList<>();

    @Option(names = "--values", description = VALUES)
    boolean values;
}
