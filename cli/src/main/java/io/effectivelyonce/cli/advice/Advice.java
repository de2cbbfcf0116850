package io.effectivelyonce.cli.advice;

import java.util.List;

/**
 * What the {@link Rule rules} have found for one connector.
 *
 * @param lines all findings, each with its fix
 * @param dataLoss the findings about settings that silently lose events, which make {@code status} fail
 */
public record Advice(List<String> lines, List<String> dataLoss) {
    static final Advice NONE = new Advice(List.of(), List.of());
}
