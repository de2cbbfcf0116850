package io.effectivelyonce.core.config;

import java.util.Map;

/**
 * Rejects a format pattern with which Kafka's TimestampConverter would shift timestamps. That transform uses
 * {@code SimpleDateFormat}, in which S is a number of milliseconds and not a fraction of a second.
 */
public final class TimestampFormats {
    private TimestampFormats() {}

    public static void check(Map<String, String> props, OptionRules rules) {
        for (String name : RawOptions.list(props, "transforms")) {
            String prefix = "transforms." + name + ".";
            if (RawOptions.text(props, prefix + "type")
                    .matches("(org\\.apache\\.kafka\\..*)?TimestampConverter\\$\\w+")) {
                boolean writesText =
                        RawOptions.text(props, prefix + "target.type").equals("string");
                check(prefix + "format", RawOptions.text(props, prefix + "format"), writesText, rules);
            }
        }
    }

    private static void check(String option, String format, boolean writesText, OptionRules rules) {
        long digits = format.replaceAll("'[^']*'", "")
                .chars()
                .filter(letter -> letter == 'S')
                .count();
        if (digits == 0 || digits == 3) {
            return;
        }
        rules.refuse(
                option,
                writesText
                        ? "would write a wrong fraction of a second, because S stands for milliseconds. Write SSS,"
                                + " or SSS'000' for six digits"
                        : "would read 09:30:00.654321 as 09:40:54.321, and .5 as .005, because S stands for"
                                + " milliseconds. Remove the transform: the sinks accept ISO 8601 strings with all their"
                                + " digits. SSS is correct only if every value has exactly three digits");
    }
}
