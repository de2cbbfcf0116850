package io.effectivelyonce.cli.advice;

import io.effectivelyonce.cli.connect.Settings;
import java.util.Optional;

/**
 * Checks a setting of a connector or of its topics, and returns advice that states the risk and the recommended value.
 * Following the advice must be safe on a running connector, and must satisfy the rule. A rule therefore reports nothing
 * if its fix could change IDs or publish old events.
 */
interface Rule {
    /** Begins a fix that changes the workers' properties, which an application's team often can't do. */
    String ASK_OWNER = "ask the workers' owner for ";

    Optional<String> check(Settings settings);

    static Optional<String> adviseIf(boolean unsafe, String advice) {
        return unsafe ? Optional.of(advice) : Optional.empty();
    }
}
