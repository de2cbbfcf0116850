package io.effectivelyonce.cli.evidence;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The risks of writing one record, each as a text for the operator.
 *
 * @param ofEffect why the record may get an effect that it has had, or must not have
 * @param ofOrder why the record may get its effect out of order
 * @param remark what the plan says of later events that are no risk
 */
public record Risks(Optional<String> ofEffect, Optional<String> ofOrder, Optional<String> remark) {
    public static final Risks NONE = new Risks(Optional.empty(), Optional.empty(), Optional.empty());

    public RiskFlag neededFlag() {
        if (ofEffect.isPresent()) {
            return RiskFlag.FORCE;
        }
        return ofOrder.isPresent() ? RiskFlag.OUT_OF_ORDER : RiskFlag.NONE;
    }

    /** --force accepts both risks, so one of them must not hide the other. */
    public Optional<String> text() {
        return Optional.of(Stream.concat(ofEffect.stream(), ofOrder.stream()).collect(Collectors.joining(". Also, ")))
                .filter(text -> !text.isEmpty());
    }
}
