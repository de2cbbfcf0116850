package io.effectivelyonce.endtoend.copy;

import io.effectivelyonce.endtoend.support.PageConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;

/**
 * The manual's table of the values that arrive differently. The file {@code differences.txt} repeats each row, and
 * gives it patterns for the differences that the row describes.
 */
record StatedDifferences(List<String> rows, List<Pattern> patterns) {

    private static final String PAGE = "reference/copied-values.md";

    static StatedDifferences read() throws IOException {
        List<String> rows = new ArrayList<>();
        List<Pattern> patterns = new ArrayList<>();
        for (String line : TypeTable.linesOf("differences.txt")) {
            if (line.startsWith("|")) {
                rows.add(line);
            } else {
                patterns.add(Pattern.compile(line.strip().replace(" | ", " \\| ")));
            }
        }
        return new StatedDifferences(rows, patterns);
    }

    void assertAre(List<String> differences) throws IOException {
        SoftAssertions softly = new SoftAssertions();
        softly.assertThat(PageConfig.text(PAGE).lines().filter(line -> line.matches("\\| (?!Value |---).*")))
                .as("the rows of " + PAGE)
                .containsExactlyElementsOf(rows);
        softly.assertThat(differences)
                .filteredOn(line -> patterns.stream()
                        .noneMatch(pattern -> pattern.matcher(line).matches()))
                .as("differences that the manual lacks")
                .isEmpty();
        softly.assertThat(patterns)
                .filteredOn(pattern -> differences.stream().noneMatch(pattern.asMatchPredicate()))
                .as("stated differences that no longer occur")
                .isEmpty();
        softly.assertAll();
    }
}
