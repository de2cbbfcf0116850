package io.effectivelyonce.http.config;

import static io.effectivelyonce.delivery.config.DeliveryOptions.KEY_WINDOW;
import static io.effectivelyonce.delivery.config.DeliveryOptions.ON_UNKNOWN;
import static io.effectivelyonce.delivery.config.DeliveryOptions.TABLE;

import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.sink.replay.TooOldBehavior;

/** Rejects a configuration that could cause a duplicate side effect, unless the user has opted in. */
final class RepeatValidator {
    private RepeatValidator() {}

    static void check(OptionValues values, OptionRules rules) {
        boolean hasTable = values.isSet(TABLE);
        if (!hasTable && RequestConfig.isIdempotent(values.text(RequestOptions.METHOD))) {
            return;
        }
        HttpTraits traits = new HttpTraits(values);
        if (traits.namesKey() && !values.isSet(KEY_WINDOW)) {
            rules.report(
                    KEY_WINDOW,
                    KEY_WINDOW + " is required with an idempotency key, because the sink repeats requests within that"
                            + " time. Set it to the time for which the endpoint promises to remember a key, such as "
                            + KEY_WINDOW
                            + "=86400000 for a day. If the endpoint promises nothing, remove the option for the key");
        }
        if (hasTable && rules.areValid(CredentialOptions.FILE) && !traits.reliesOnKeys() && !values.isSet(ON_UNKNOWN)) {
            rules.refuse(
                    ON_UNKNOWN,
                    "is required without an idempotency key, because a timeout, a crash or a status such as 502 leaves a"
                            + " request in doubt. Choose skip if a duplicate request is worse than a missing one, resend"
                            + " if a missing request is worse, reconcile to look the request up at "
                            + TableOptions.RECONCILE_URL + ", or fail to fail the task until you decide. For example:\n"
                            + ON_UNKNOWN + "=fail");
        }
        // A connection without its table is refused already, and the fix for that is to name the table.
        if (!hasTable && !values.isSet(DeliveryOptions.URL)) {
            checkWithoutTable(values, traits, rules);
        }
    }

    private static void checkWithoutTable(OptionValues values, HttpTraits traits, OptionRules rules) {
        String tooOld = TooOldBehavior.OPTION;
        if (!values.isSet(tooOld)) {
            rules.report(
                    tooOld,
                    tooOld + " is required without a " + TABLE
                            + ", because nothing shows whether a record that is older than " + KEY_WINDOW
                            + " (or a day) was sent. " + tooOld
                            + "=fail fails the task at such a record, also after a long outage. " + tooOld
                            + "=apply sends it, which can cause a duplicate side effect, and overrides "
                            + DeliveryOptions.MAX_AGE);
        }
        if (rules.areValid(CredentialOptions.FILE) && !traits.namesKey() && !traits.signsWithinWindow()) {
            rules.reportRisk(
                    TABLE,
                    Risk.REPEATED_REQUESTS,
                    "Without a " + TABLE
                            + " or an idempotency key, each timeout, crash or replay can apply a request twice. Set "
                            + TABLE
                            + "=deliveries, with delivery.consumer, delivery.connection.url, behavior.on.unknown and"
                            + " an ID in event.id.from. If the endpoint documents a key, you can instead set "
                            + KEY_WINDOW + " with " + IdempotencyOptions.HEADER + ", or with webhook.secrets");
        }
    }
}
