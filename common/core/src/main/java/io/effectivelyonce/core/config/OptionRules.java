package io.effectivelyonce.core.config;

import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks a configuration against cross-option rules, such as "requires", "excludes" and "has no effect without". Every
 * plugin uses this class.
 *
 * <p>A rule is checked as soon as it is stated. Only the first problem of an option is reported, because further
 * problems usually follow from it. So a rule never hides that a value doesn't parse, or that it is an unresolved
 * reference to a config provider.
 */
public final class OptionRules {
    private final OptionValues values;
    private final ValidationResult validated;

    /**
     * @param validated has the problems that the definitions of single options have found, and receives the problems of
     *     the rules
     */
    public OptionRules(OptionValues values, ValidationResult validated) {
        this.values = values;
        this.validated = validated;
    }

    /** Begins rules that apply if the user has set the option to a value that isn't empty. */
    public Condition ifSet(String key) {
        return new Condition(key, key, values.isSet(key));
    }

    /** Begins rules that apply if the user has set the option, even to an empty value. */
    public Condition ifConfigured(String key) {
        return new Condition(key, key, values.isConfigured(key));
    }

    /** Begins rules that apply if the option has this value, which may be its default. */
    public Condition ifEquals(String key, String word) {
        return new Condition(key, key + "=" + word, values.is(key, word));
    }

    /** States that each of two options requires the other. */
    public void requireTogether(String key, String other) {
        ifSet(key).requires(other);
        ifSet(other).requires(key);
    }

    /** Reports a problem whose message is a sentence that begins with the key, and continues with the given text. */
    public void refuse(String key, String restOfSentence) {
        report(key, key + " " + restOfSentence);
    }

    /** Reports a problem with a complete message. */
    public void report(String key, String message) {
        if (!validated.hasProblem(key)) {
            validated.problem(key, message);
        }
    }

    /**
     * Reports a risk under the option that causes it, unless the configuration accepts the risk.
     *
     * @param message says what can go wrong and how to avoid it; the way to accept the risk is appended
     */
    public void reportRisk(String key, Risk risk, String message) {
        if (!risk.isAcceptedIn(values.configured())) {
            report(key, message + "; or " + risk.howToAccept());
        }
    }

    public void report(Map<String, String> messagesByKey) {
        messagesByKey.forEach(this::report);
    }

    /**
     * Passes the text of an option to a parser, and reports the message of the parser's
     * {@link IllegalArgumentException}.
     */
    public void parse(String key, Consumer<String> parser) {
        try {
            parser.accept(values.text(key));
        } catch (IllegalArgumentException e) {
            report(key, e.getMessage());
        }
    }

    /** Returns whether none of these options has a problem so far, so that a rule can rely on their values. */
    public boolean areValid(String... keys) {
        return Stream.of(keys).noneMatch(validated::hasProblem);
    }

    /** A condition on one option. Its rules are checked only if the condition holds. */
    public final class Condition {
        private final String key;
        private final String description;
        private final boolean holds;

        private Condition(String key, String description, boolean holds) {
            this.key = key;
            this.description = description;
            this.holds = holds;
        }

        /** Reports the other option if it isn't set. */
        public void requires(String other) {
            requires(other, "set it, or remove " + key);
        }

        /** Reports the other option if it isn't set, with this fix. */
        public void requires(String other, String fix) {
            if (holds && !values.isSet(other)) {
                refuse(other, "is required with " + description + "; " + fix);
            }
        }

        /** Reports the option of this condition if one of the other options is set. */
        public void excludes(String... others) {
            for (String other : others) {
                if (holds && values.isSet(other)) {
                    refuse(key, "can't be combined with " + other + "; remove one of the two");
                }
            }
        }

        /** Reports the option of this condition if the other option isn't set. */
        public void hasNoEffectWithout(String other) {
            if (holds && !values.isSet(other)) {
                refuse(key, "has no effect while " + other + " is empty; set that option, or remove this one");
            }
        }

        /**
         * Reports the option of this condition if the other option has another value. The message shows that value, so
         * it must not be a secret.
         */
        public void hasNoEffectWithout(String other, String word) {
            if (holds && !values.is(other, word)) {
                String found = areValid(other) ? values.text(other) : "invalid";
                refuse(
                        key,
                        "has no effect while " + other + " is " + found + "; set " + other + "=" + word
                                + ", or remove this option");
            }
        }
    }
}
