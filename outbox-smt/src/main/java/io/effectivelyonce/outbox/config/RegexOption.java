package io.effectivelyonce.outbox.config;

import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** Validates and compiles regular expressions in options. */
public final class RegexOption {
    static final ConfigDef.Validator VALIDATOR = ConfigDef.LambdaValidator.with(
            (key, value) -> compile(key, (String) value, 0), () -> "a regular expression");

    private RegexOption() {}

    /** A validator for a list of regular expressions. */
    static ConfigDef.Validator listOf(String description, int flags) {
        return ConfigDef.LambdaValidator.with(
                (key, value) -> {
                    if (value != null) {
                        compile(key, (List<?>) value, flags);
                    }
                },
                () -> description);
    }

    public static List<Pattern> compile(String key, List<?> expressions, int flags) {
        return expressions.stream()
                .map(expression -> compile(key, expression.toString(), flags))
                .toList();
    }

    public static Pattern compile(String key, String expression, int flags) {
        try {
            return Pattern.compile(expression, flags);
        } catch (PatternSyntaxException e) {
            throw new ConfigException(key, expression, "is not a valid regular expression: " + e.getMessage());
        }
    }

    /**
     * Rejects a replacement that refers to a group which the expression doesn't have. To find out, the replacement is
     * applied to an expression that has the same groups and also matches the empty string.
     */
    static void requireGroups(String replacement, String expression) {
        try {
            Pattern.compile("(?:" + expression + "\n)|").matcher("").replaceFirst(replacement);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException(
                    "doesn't match the groups of the regular expression " + expression + ": " + e.getMessage(), e);
        }
    }
}
