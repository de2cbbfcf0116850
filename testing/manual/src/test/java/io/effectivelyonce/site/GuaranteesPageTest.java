package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the page lists an existing test for each guarantee. */
@Tag("system")
class GuaranteesPageTest {
    private static final Pattern PROOF = Pattern.compile("`([A-Z][A-Za-z0-9]*(?:Test|IT))(?:\\.([a-z][A-Za-z0-9]*))?`");
    private static final Pattern GUARANTEE = Pattern.compile("(?m)^### (\\d+)\\. ");

    @Test
    void eachGuaranteeHasATestThatExists() throws IOException {
        Map<String, String> tests = Sources.of("test");
        String page = Sources.page("contributing/guarantee-tests.md");
        List<String> guarantees = GUARANTEE
                .matcher(Sources.page("getting-started/guarantees.md"))
                .results()
                .map(each -> each.group(1))
                .toList();

        assertThat(guarantees).hasSize(12);
        for (String guarantee : guarantees) {
            Stream<String> rows = page.lines().filter(line -> line.startsWith("| " + guarantee + " | "));
            assertThat(rows)
                    .as("tests of guarantee " + guarantee)
                    .isNotEmpty()
                    .allMatch(row -> PROOF.matcher(row).results().anyMatch(proof -> proof.group(2) != null));
        }
        assertThat(PROOF.matcher(page).results()).allSatisfy(proof -> exists(tests, proof));
    }

    @Test
    void aTestThatTheBuildLeavesOutIsMarked() throws IOException {
        Map<String, String> tests = Sources.of("test");
        String page = Sources.page("contributing/guarantee-tests.md");

        assertThat(PROOF.matcher(page).results())
                .filteredOn(proof -> proof.group(2) != null)
                .allSatisfy(proof -> assertThat(page.startsWith(" (slow)", proof.end()))
                        .as("whether %s is marked as slow", proof.group())
                        .isEqualTo(isSlow(tests.get(proof.group(1)), proof.group(2))));
    }

    /** Whether the tag is among the annotations of the outer class or of the method. */
    private static boolean isSlow(String source, String method) {
        return Pattern.compile("(?m)^@Tag\\(\"slow\"\\)|@Tag\\(\"slow\"\\)\\s+(@.*\\s+)*void " + method + "\\(")
                .matcher(source)
                .find();
    }

    private static void exists(Map<String, String> tests, MatchResult proof) {
        assertThat(tests).containsKey(proof.group(1));
        if (proof.group(2) != null) {
            assertThat(tests.get(proof.group(1)))
                    .as(proof.group())
                    .containsPattern("\\b(void|Stream<DynamicTest>) " + Pattern.quote(proof.group(2)) + "\\(");
        }
    }
}
