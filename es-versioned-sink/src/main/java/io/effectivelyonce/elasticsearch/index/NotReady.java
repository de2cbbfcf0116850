package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.core.PrintableText;
import io.effectivelyonce.elasticsearch.client.NodeResponse.NoResponse;
import io.effectivelyonce.httpcommon.HttpResult.Failure;
import java.time.Duration;
import java.util.Optional;

/**
 * The reason why an index currently can't be written to.
 *
 * @param failsAfter empty for an outage. For a suspected misconfiguration, the time from the task's start after which
 *     it fails, unless a write has succeeded.
 * @param rejectsRecords whether waiting is useless, so that the records for this index are rejected
 */
public record NotReady(String reason, Optional<Duration> failsAfter, boolean rejectsRecords)
        implements IndexInitializer.Result {
    /** A cluster that has just started rejects all credentials until it has loaded its users. */
    public static final Duration UNTIL_USERS_ARE_KNOWN = Duration.ofMinutes(2);

    /** The reason goes into logs and a task's failure, and can contain names that a record has chosen. */
    public NotReady {
        reason = PrintableText.of(reason);
    }

    public NotReady(String reason, Optional<Duration> failsAfter) {
        this(reason, failsAfter, false);
    }

    static NotReady rejecting(String reason) {
        return new NotReady(reason, Optional.empty(), true);
    }

    /** No node has responded. */
    static NotReady of(NoResponse none) {
        return none.failure() == Failure.UNTRUSTED ? misconfigured(none.message()) : outage(none.message());
    }

    static NotReady outage(String reason) {
        return new NotReady(reason, Optional.empty());
    }

    static NotReady misconfigured(String message) {
        return new NotReady(message, Optional.of(Duration.ZERO));
    }

    /** The credentials are refused (status 401), or lack a privilege. */
    static NotReady forbidden(int status, String message) {
        return new NotReady(message, Optional.of(status == 401 ? UNTIL_USERS_ARE_KNOWN : Duration.ZERO));
    }
}
