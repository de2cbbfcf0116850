package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.httpcommon.StatusCodes;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** Options for the meaning of responses, and for retries. */
public final class RetryOptions {
    static final String SUCCESS = "success.status.codes";
    public static final String RETRY = "retry.on.status.codes";
    public static final String RULES = "response.rules";
    static final String RETRY_AFTER_MAX = "retry.after.max.ms";
    public static final String RETRY_TIMEOUT = "retry.timeout.ms";
    public static final String RECORD_TIMEOUT = "record.retry.timeout.ms";

    private static final long HOUR = 3_600_000;

    private RetryOptions() {}

    static void define(OptionGroup group) {
        group.add(
                        SUCCESS,
                        ConfigDef.Type.STRING,
                        "200-299",
                        StatusCodes.VALIDATOR,
                        Importance.LOW,
                        "Statuses that mean that the receiver accepted the request. Redirects are never followed; add 302 if the receiver"
                                + " responds with it after it has processed a request.")
                .add(
                        RETRY,
                        ConfigDef.Type.STRING,
                        "408,409,421,423,425,429,500,502-504,506-",
                        StatusCodes.VALIDATOR,
                        Importance.LOW,
                        "Statuses after which the same request is sent again, as codes and ranges such as 404,408,500-. After any"
                                + " other status it depends on the other records: if only this request is refused, its record is invalid, and"
                                + " while all are refused, all wait.")
                .add(
                        RULES,
                        ConfigDef.Type.STRING,
                        "",
                        AnswerRules.VALIDATOR,
                        Importance.MEDIUM,
                        "Rules for responses that the receiver uses in its own way, such as"
                                + " reject:409:invalid_idempotent_request|success:404,410|retry:200:\"ok\":false. Each rule has a meaning, statuses,"
                                + " and optionally text that the response contains; the first match counts. success: the request was accepted, now"
                                + " or earlier. retry: it wasn't, and is sent again. reject: the record is invalid. wait: the record isn't the"
                                + " problem, and all records wait. unknown: it is unknown whether the request was processed.")
                .add(
                        RETRY_AFTER_MAX,
                        ConfigDef.Type.LONG,
                        600_000L,
                        Range.between(1, 24 * HOUR),
                        Importance.LOW,
                        "The longest pause that the receiver can request with Retry-After or RateLimit, in milliseconds.")
                .add(
                        RECORD_TIMEOUT,
                        ConfigDef.Type.LONG,
                        -1L,
                        Range.atLeast(-1),
                        Importance.MEDIUM,
                        "How long to retry one record while others succeed before it is rejected, in milliseconds; -1 retries forever."
                                + " Only records with the same key wait for it.");
    }
}
