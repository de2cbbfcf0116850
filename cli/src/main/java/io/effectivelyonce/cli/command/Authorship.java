package io.effectivelyonce.cli.command;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.repair.Repairs;
import io.effectivelyonce.cli.repair.Steps;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options that are kept with a decision. */
final class Authorship {

    @Option(names = "--note", paramLabel = "TEXT", description = "Why. It is kept with the decision.")
    String note = "";

    @Option(names = "--by", paramLabel = "NAME", description = "Who decides. Default: the login name.")
    String by = System.getenv().getOrDefault("SUDO_USER", System.getProperty("user.name"));

    Repairs repairs(Steps steps, Map<String, Long> queueEnds) {
        return new Repairs(steps, author(), queueEnds);
    }

    Decision.Author author() {
        return new Decision.Author(by, note);
    }
}
