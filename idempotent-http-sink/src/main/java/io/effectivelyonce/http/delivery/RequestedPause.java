package io.effectivelyonce.http.delivery;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The pause that an endpoint requests: with {@code Retry-After}, or otherwise with the rate limit headers of the IETF
 * drafts. Headers that can't be parsed are ignored.
 */
final class RequestedPause {
    private static final Pattern SECONDS = Pattern.compile("\\d{1,18}");

    private static final Pattern UNIX_TIME = Pattern.compile("\\d{10}(\\d{3})?");

    /**
     * One limit in a {@code RateLimit} header, as in {@code "default";r=0;t=30}: how much is left, and after how many
     * seconds there is more.
     */
    private static final Pattern SPENT_LIMIT = Pattern.compile(";\\s*r=0\\s*;\\s*t=(\\d{1,18})\\s*(?=[;,]|$)");

    /** Longer than any pause that the sink makes. Prevents an overflow when times are added. */
    private static final long MAX_SECONDS = Duration.ofDays(366).toSeconds();

    private RequestedPause() {}

    /**
     * The pause that the response to a failed request asks for.
     *
     * @param header the first value of a header of the response
     * @param now the local time, used only if the response doesn't contain the endpoint's
     */
    static Optional<Duration> in(Function<String, Optional<String>> header, Instant now) {
        return header.apply("retry-after")
                .flatMap(value -> retryAfter(value.trim(), header, now))
                .or(() -> afterSuccess(header, now))
                .filter(pause -> !pause.isZero());
    }

    /**
     * The pause that the response to a successful request asks for: the time until an exhausted rate limit is reset.
     * {@code Retry-After} doesn't count here, because services send it with status 202 to say when the work will be
     * done, not when the next request may be sent.
     */
    static Optional<Duration> afterSuccess(Function<String, Optional<String>> header, Instant now) {
        return header.apply("ratelimit")
                .flatMap(RequestedPause::spentLimit)
                .or(() -> header.apply("ratelimit-remaining")
                        .filter(left -> left.trim().equals("0"))
                        .flatMap(left -> header.apply("ratelimit-reset"))
                        .flatMap(value -> reset(value.trim(), header, now)))
                .filter(pause -> !pause.isZero());
    }

    private static Optional<Duration> retryAfter(String value, Function<String, Optional<String>> header, Instant now) {
        return seconds(value).or(() -> date(value).map(time -> until(time.getEpochSecond(), header, now)));
    }

    /** The drafts define seconds from now, but many endpoints send a Unix time, in seconds or milliseconds. */
    private static Optional<Duration> reset(String value, Function<String, Optional<String>> header, Instant now) {
        if (!UNIX_TIME.matcher(value).matches()) {
            return seconds(value);
        }
        return Optional.of(until(Long.parseLong(value.substring(0, 10)), header, now));
    }

    private static Duration until(long unixTime, Function<String, Optional<String>> header, Instant now) {
        Instant endpointTime =
                header.apply("date").flatMap(RequestedPause::date).orElse(now);
        return seconds(Math.max(0, unixTime - endpointTime.getEpochSecond()));
    }

    private static Optional<Instant> date(String value) {
        try {
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(value.trim(), Instant::from));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    private static Optional<Duration> spentLimit(String limits) {
        Matcher spent = SPENT_LIMIT.matcher(limits);
        Optional<Duration> longest = Optional.empty();
        while (spent.find()) {
            Duration pause = seconds(Long.parseLong(spent.group(1)));
            longest = longest.filter(other -> other.compareTo(pause) >= 0).or(() -> Optional.of(pause));
        }
        return longest;
    }

    private static Optional<Duration> seconds(String value) {
        return SECONDS.matcher(value.trim()).matches()
                ? Optional.of(seconds(Long.parseLong(value.trim())))
                : Optional.empty();
    }

    private static Duration seconds(long seconds) {
        return Duration.ofSeconds(Math.min(seconds, MAX_SECONDS));
    }
}
