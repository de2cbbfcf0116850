package io.effectivelyonce.cli.advice;

import io.effectivelyonce.cli.connect.Settings;
import java.util.Optional;

/**
 * Checks a setting of a connector or of its topics. The advice says what can happen and what to set. Following it must
 * be safe on a running connector and must end it, so a rule is silent where its fix could change IDs or publish old
 * events.
 */
interface Rule {
    /** Begins a fix that changes the workers' properties, which an application's team often can't do. */
    String ASK_OWNER = "ask the workers' owner for ";

    Optional<String> check(Settings settings);

    static Optional<String> adviseIf(boolean unsafe, String advice) {
        return unsafe ? Optional.of(advice) : Optional.empty();
    }
}
