package io.effectivelyonce.cli.advice;

import io.effectivelyonce.cli.connect.Settings;
import io.effectivelyonce.cli.output.CommandException;
import java.util.List;
import java.util.Optional;

/**
 * Checks a setting of a connector or of its topics. The advice says what can happen and what to set. Following it must
 * be safe on a running connector and must end it, so a rule is silent where its remedy could change ids or publish old
 * events.
 */
interface Rule {
    Optional<String> check(Settings settings);

    /** Returns the advice of these rules, in their order. */
    static List<String> advice(List<Rule> rules, Settings settings) {
        return rules.stream()
                .map(rule -> CommandException.valueOr(() -> rule.check(settings), Optional.<String>empty()))
                .flatMap(Optional::stream)
                .toList();
    }

    static Optional<String> adviseIf(boolean unsafe, String advice) {
        return unsafe ? Optional.of(advice) : Optional.empty();
    }
}
