package io.effectivelyonce.outbox;

import io.effectivelyonce.outbox.cache.BoundedCache;
import io.effectivelyonce.outbox.config.OutboxOptions;
import io.effectivelyonce.outbox.config.TopicNameValidator;
import io.effectivelyonce.outbox.row.OutboxRow;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Determines the topic of an event. If the whole route value matches the regular expression, the topic is the
 * replacement; otherwise it is the route value itself. A name that the broker would reject makes the row invalid,
 * because the producer would otherwise fail the task, regardless of the configuration.
 */
final class TopicRouter {
    private final Pattern regex;
    private final String replacement;
    private final boolean constant;
    private final BoundedCache<String, String> topics = BoundedCache.withStringKeys();

    TopicRouter(Pattern regex, String replacement) {
        this.regex = regex;
        this.replacement = replacement;
        this.constant = !replacement.contains("$") && regex.pattern().equals(OutboxOptions.ANY_ROUTE);
    }

    /** The route value of a row. If all events have the same topic, the table needs no column for it. */
    String valueOf(OutboxRow row) {
        return constant && !row.has(row.names().route())
                ? replacement
                : row.text(row.names().route());
    }

    String topic(OutboxRow row, String route) {
        return topics.get(route, value -> legalTopic(row, value));
    }

    private String legalTopic(OutboxRow row, String route) {
        String topic = rewritten(row, route);
        Optional<String> flaw = TopicNameValidator.flawOf(topic);
        if (flaw.isPresent()) {
            throw row.invalid(
                    row.names().route(),
                    "a value that results in a valid topic name",
                    "one that results in " + flaw.get());
        }
        return topic;
    }

    /**
     * Applies the regular expression. Java matches repeated alternatives recursively, so a long text can overflow the
     * stack.
     */
    private String rewritten(OutboxRow row, String route) {
        Matcher matcher = regex.matcher(new ReadLimitedCharSequence(route));
        try {
            return matcher.matches() ? matcher.replaceFirst(replacement) : route;
        } catch (ReadLimitedCharSequence.Exhausted | StackOverflowError tooMuch) {
            throw row.invalid(
                    row.names().route(),
                    "a value that " + OutboxOptions.ROUTE_REGEX + " can match",
                    "one of " + route.length() + " characters that takes too many steps to match");
        }
    }
}
