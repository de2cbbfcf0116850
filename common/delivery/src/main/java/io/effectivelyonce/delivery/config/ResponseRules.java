package io.effectivelyonce.delivery.config;

import io.effectivelyonce.core.config.ParsingValidator;
import io.effectivelyonce.httpcommon.StatusCodes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The configured meanings of the endpoint's responses. Any other response has the meaning that HTTP defines for its
 * status.
 *
 * @param rules for endpoints that use a status in an unusual way; the first match wins, and the rules take precedence
 *     over the two lists
 * @param success statuses that mean that the request was accepted
 * @param retry statuses after which the same request is sent again
 */
public record ResponseRules(List<Rule> rules, StatusCodes success, StatusCodes retry) {
    public static final ConfigDef.Validator VALIDATOR =
            ParsingValidator.of("rules such as retry:409:in progress, separated by |", ResponseRules::parse);

    /**
     * One rule.
     *
     * @param text the text that the body must contain; empty for any body
     */
    public record Rule(ResponseMeaning meaning, StatusCodes statuses, String text) {}

    /**
     * The meaning of a response by the first matching rule; empty if none matches, so that the lists and the status
     * decide.
     */
    public Optional<ResponseMeaning> meaning(int status, String body) {
        return rules.stream()
                .filter(rule -> rule.statuses().contains(status) && body.contains(rule.text()))
                .map(Rule::meaning)
                .findFirst();
    }

    /**
     * Whether the body lacks the text of a rule for this status, and matches no rule before that one. If the body has
     * broken off, the missing part could then have given the response another meaning.
     */
    public boolean lacksTextOfFirstRule(int status, String body) {
        Optional<Rule> first =
                rules.stream().filter(rule -> rule.statuses().contains(status)).findFirst();
        return first.isPresent() && !body.contains(first.get().text());
    }

    /** Whether a rule for this status says that the request was or may have been processed. */
    public boolean mayMeanProcessed(int status) {
        return rules.stream()
                .filter(rule -> rule.statuses().contains(status))
                .map(Rule::meaning)
                .anyMatch(meaning -> meaning == ResponseMeaning.SUCCESS || meaning == ResponseMeaning.UNKNOWN);
    }

    /** Leaves out the rules that match any body. */
    public ResponseRules onlyWithText() {
        return new ResponseRules(
                rules.stream().filter(rule -> !rule.text().isEmpty()).toList(), success, retry);
    }

    /** Leaves out the rules whose text begins a tag, such as {@code <html}. */
    public ResponseRules withoutMarkup() {
        return new ResponseRules(
                rules.stream().filter(rule -> !rule.text().startsWith("<")).toList(), success, retry);
    }

    /** Whether any rule depends on the body of the response. */
    public boolean dependOnBody() {
        return rules.stream().anyMatch(rule -> !rule.text().isEmpty());
    }

    /**
     * Parses {@code MEANING:CODES[:TEXT]}, several separated by {@code |}.
     *
     * @throws IllegalArgumentException if it can't be parsed
     */
    public static List<Rule> parse(String text) {
        List<Rule> rules = new ArrayList<>();
        for (String rule : text.isBlank() ? new String[0] : text.split("\\|", -1)) {
            String[] parts = rule.trim().split(":", 3);
            if (parts.length < 2) {
                throw new IllegalArgumentException(
                        "a rule is missing its status; write them as in retry:409:in progress");
            }
            if (Arrays.stream(ResponseMeaning.values())
                    .noneMatch(meaning -> meaning.name().equalsIgnoreCase(parts[0].trim()))) {
                throw new IllegalArgumentException(
                        "a rule must begin with success, retry, reject, wait, delay or unknown, not with '" + parts[0]
                                + "'");
            }
            StatusCodes statuses = StatusCodes.parse(parts[1]);
            rules.add(new Rule(
                    ResponseMeaning.valueOf(parts[0].trim().toUpperCase(Locale.ROOT)),
                    statuses,
                    parts.length == 3 ? parts[2] : ""));
        }
        return List.copyOf(rules);
    }
}
