package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.ResponseRules;
import io.effectivelyonce.httpcommon.StatusCodes;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options for response classification and retries. */
public final class RetryOptions {
    static final String SUCCESS = "success.status.codes";
    public static final String RETRY = "retry.on.status.codes";
    static final String RETRY_AFTER_MAX = "retry.after.max.ms";

    private static final long HOUR = 3_600_000;

    private RetryOptions() {}

    static void define(OptionGroup group) {
        group.add(
                        SUCCESS,
                        ConfigDef.Type.STRING,
                        "200-299",
                        StatusCodes.VALIDATOR,
                        Importance.LOW,
                        "The statuses that indicate success. An HTML page with a 2xx status counts as a success"
                                + " only if a rule in response.rules says so. Redirects are never followed; add 302 if the"
                                + " endpoint returns it after processing a request.")
                .add(
                        RETRY,
                        ConfigDef.Type.STRING,
                        "408,409,421,423,425,429,500,502-504,506-",
                        StatusCodes.VALIDATOR,
                        Importance.LOW,
                        "The statuses to retry, as codes and ranges such as 404,408,500-. For other statuses,"
                                + " see docs/reference/http-rules.md#what-the-sink-does-at-each-http-status.")
                .add(
                        DeliveryOptions.RULES,
                        ConfigDef.Type.STRING,
                        "",
                        ResponseRules.VALIDATOR,
                        Importance.MEDIUM,
                        "Rules for responses that have an API-specific meaning, such as"
                                + " reject:409:invalid_idempotent_request|success:404,410|retry:200:\"ok\":false. Each"
                                + " rule has a meaning, statuses and an optional string to find in the first 64 KiB of the"
                                + " response. The first match applies. success: the request was accepted, now or earlier."
                                + " retry: the request was not processed and is retried. reject: the record is invalid."
                                + " wait: the endpoint is unavailable, so all records wait. delay: only records with this"
                                + " key wait, as for a per-channel rate limit. unknown: the request is in doubt.")
                .add(
                        DeliveryOptions.ERROR_LENGTH,
                        ConfigDef.Type.INT,
                        0,
                        Range.between(0, 16_384),
                        Importance.MEDIUM,
                        "How many characters of the response to include in a dead letter. Responses may quote"
                                + " the record, so they are omitted if errors.log.enable is true.")
                .add(
                        RETRY_AFTER_MAX,
                        ConfigDef.Type.LONG,
                        600_000L,
                        Range.between(1, 24 * HOUR),
                        Importance.LOW,
                        "The maximum pause that the endpoint can request with Retry-After or RateLimit, in"
                                + " milliseconds.")
                .add(
                        DeliveryOptions.RECORD_TIMEOUT,
                        ConfigDef.Type.LONG,
                        -1L,
                        Range.atLeast(-1),
                        Importance.MEDIUM,
                        "How long a failing record is retried before it is rejected, in milliseconds; -1 sets no"
                                + " limit. An outage doesn't count unless other requests succeed meanwhile. Even without a"
                                + " limit, a record is rejected if it receives status 409 for longer than key.window.ms,"
                                + " or if the endpoint marks the failure as permanent.");
        DeliveryOptions.defineMaxAttempts(group);
    }
}
