package io.effectivelyonce.sink.config;

import io.effectivelyonce.core.config.ForeignOptions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The section of a reference page that says what validation answers to the options of other vendors' sinks. */
final class ForeignOptionsSection {
    private ForeignOptionsSection() {}

    static String text(ForeignOptions foreign) {
        Map<String, String> keysByAnswer = new LinkedHashMap<>();
        for (String key : new TreeSet<>(foreign.keys())) {
            keysByAnswer.merge(answer(foreign, key), "`" + key + "`", (first, second) -> first + ", " + second);
        }
        StringBuilder text = new StringBuilder("\n## Options of other sinks\n\n| option | here |\n| --- | --- |\n");
        keysByAnswer.forEach((answer, keys) -> text.append("| %s | %s |\n".formatted(keys, answer)));
        return text.toString();
    }

    private static String answer(ForeignOptions foreign, String key) {
        Map<String, String> props = Map.of(key, "an unknown value");
        Optional<String> option = foreign.aliasesIn(props).keySet().stream().findFirst();
        return option.map(name -> "is another name of `" + name + "`")
                .or(() -> foreign.warning(key).map(warning -> warning.substring(key.length() + 1)))
                .or(() -> foreign.problem(key, props).map(problem -> problem.replace(". Remove this option", "")))
                .orElseThrow();
    }
}
