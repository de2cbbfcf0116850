package io.effectivelyonce.http.delivery;

import io.effectivelyonce.http.config.AnswerMeaning;
import io.effectivelyonce.http.config.AnswerRules;
import io.effectivelyonce.httpcommon.StatusCodes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Classifies responses by the configured rules and lists, and otherwise by the meaning of the status in HTTP (RFC 9110). */
final class AnswerClassifier {

    /** The meaning of a status if the configuration doesn't define it. The first matching line counts. */
    private static final List<Map.Entry<StatusCodes, AttemptOutcome>> BY_STATUS = List.of(
            line("200-299", AttemptOutcome.DELIVERED),
            line(
                    "300-399",
                    AttemptOutcome.MISCONFIGURED), // never followed: headers and body would go to another server
            line("401,402,403,407", AttemptOutcome.MISCONFIGURED), // credentials, or an unpaid account
            line(
                    "404,405,410,426,501,505",
                    AttemptOutcome.MISCONFIGURED), // the address, the method or the version of HTTP
            line("408", AttemptOutcome.UNKNOWN), // also sent by gateways when their server is slow
            line("409", AttemptOutcome.CONFLICT),
            line("421,423,425", AttemptOutcome.NOT_DONE), // misdirected, locked, too early
            line("429,503", AttemptOutcome.OVERLOADED),
            line("400-499", AttemptOutcome.REFUSED), // the request itself
            line("100-599", AttemptOutcome.UNKNOWN)); // the server or a gateway failed, before or after processing

    /** Headers that mark a failure as stored under the idempotency key, or as permanent. */
    private static final Map<String, String> PERMANENT_FAILURE = Map.of(
            "idempotent-replayed", "true",
            "stripe-should-retry", "false",
            "x-should-retry", "false");

    private final AnswerRules rules;
    private final boolean addressOfRecord;

    /**
     * @param addressOfRecord whether the address depends on the record, which may then be the cause of status 404
     */
    AnswerClassifier(AnswerRules rules, boolean addressOfRecord) {
        this.rules = rules;
        this.addressOfRecord = addressOfRecord;
    }

    private static Map.Entry<StatusCodes, AttemptOutcome> line(String statuses, AttemptOutcome outcome) {
        return Map.entry(StatusCodes.parse(statuses), outcome);
    }

    /**
     * Classifies a response.
     *
     * @param method the method of the request
     * @param header the first value of a header
     * @param body called only if a rule needs it
     */
    AttemptOutcome classify(
            String method, int status, Function<String, Optional<String>> header, Supplier<String> body) {
        Optional<AnswerMeaning> rule = rules.meaning(status, rules.readBody() ? body.get() : "");
        if (rule.isPresent()) {
            return byRule(rule.get(), status);
        }
        if (rules.success().contains(status)) {
            return AttemptOutcome.DELIVERED;
        }
        boolean retried = rules.retry().contains(status);
        if (addressOfRecord && method.equals("DELETE") && (status == 404 || status == 410) && !retried) {
            return AttemptOutcome.GONE;
        }
        AttemptOutcome defaultOutcome = byStatusAndAddress(status);
        if (defaultOutcome.mayBeDone() && isPermanentFailure(header)) {
            return AttemptOutcome.PERMANENT_FAILURE;
        }
        boolean alwaysRetried = defaultOutcome != AttemptOutcome.DELIVERED && defaultOutcome.maxRefusals() == 0;
        if (retried) {
            return alwaysRetried ? defaultOutcome : AttemptOutcome.NOT_DONE;
        }
        if (defaultOutcome == AttemptOutcome.DELIVERED
                || defaultOutcome.mayBeDone()) { // configured as neither a success nor a status to retry
            return AttemptOutcome.PERMANENT_FAILURE;
        }
        return alwaysRetried ? AttemptOutcome.REFUSED : defaultOutcome;
    }

    private static AttemptOutcome byRule(AnswerMeaning meaning, int status) {
        return switch (meaning) {
            case SUCCESS -> AttemptOutcome.DELIVERED;
            case RETRY -> notDone(status);
            case REJECT -> AttemptOutcome.REJECTED;
            case WAIT -> AttemptOutcome.OVERLOADED;
            case UNKNOWN -> AttemptOutcome.UNKNOWN;
        };
    }

    /** The outcome of an attempt that had no effect. */
    static AttemptOutcome notDone(int status) {
        return byStatus(status) == AttemptOutcome.OVERLOADED ? AttemptOutcome.OVERLOADED : AttemptOutcome.NOT_DONE;
    }

    private AttemptOutcome byStatusAndAddress(int status) {
        boolean notFound = status == 404 || status == 405 || status == 410;
        return notFound && addressOfRecord ? AttemptOutcome.NOT_FOUND : byStatus(status);
    }

    private static AttemptOutcome byStatus(int status) {
        return BY_STATUS.stream()
                .filter(line -> line.getKey().contains(status))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(AttemptOutcome.UNKNOWN);
    }

    private static boolean isPermanentFailure(Function<String, Optional<String>> header) {
        return PERMANENT_FAILURE.entrySet().stream()
                .anyMatch(sign -> header.apply(sign.getKey())
                        .filter(sign.getValue()::equalsIgnoreCase)
                        .isPresent());
    }
}
