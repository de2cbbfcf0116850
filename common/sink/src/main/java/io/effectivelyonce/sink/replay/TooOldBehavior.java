package io.effectivelyonce.sink.replay;

import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.core.config.OptionGroup;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The behaviours for a record that is outside the deduplication window. Such a record is older than the claims or other
 * state that the sink has kept, so the sink cannot know whether the record has been applied.
 */
public enum TooOldBehavior {
    /** The task fails at the record. */
    FAIL,
    /** The record is skipped and counted as filtered. */
    SKIP,
    /** {@code errors.tolerance} and the dead letter queue apply. */
    REJECT,
    /** The record is applied, perhaps for the second time. */
    APPLY;

    public static final String OPTION = "behavior.on.too.old";

    private static final String CHOICES =
            " fail: the task fails. skip: the record counts as filtered. reject: the record is invalid. apply: the"
                    + " record is applied, possibly a second time.";

    /**
     * Adds the option with the default {@code fail}.
     *
     * @param whatIsTooOld sentences that say which records are outside the deduplication window for this sink
     */
    public static void define(OptionGroup group, String whatIsTooOld) {
        define(group, "fail", ChoiceValidator.of("fail", "skip", "reject", "apply"), whatIsTooOld);
    }

    /**
     * Adds the option for a sink whose default depends on other options, which the given sentences must explain. The
     * value is empty unless the user sets it.
     */
    public static void defineWithoutDefault(OptionGroup group, String whatIsTooOld) {
        define(group, "", ChoiceValidator.of("", "fail", "skip", "reject", "apply"), whatIsTooOld);
    }

    private static void define(OptionGroup group, String byDefault, ChoiceValidator choices, String whatIsTooOld) {
        group.add(
                OPTION, ConfigDef.Type.STRING, byDefault, choices, ConfigDef.Importance.MEDIUM, whatIsTooOld + CHOICES);
    }
}
