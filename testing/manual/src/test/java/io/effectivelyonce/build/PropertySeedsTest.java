package io.effectivelyonce.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.reporting.ConsoleReport;
import io.effectivelyonce.site.Sources;
import java.io.IOException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Without a seed, each run of a property test checks other cases, so a build could fail for a reason that is older than
 * the change.
 */
@Tag("system")
class PropertySeedsTest {
    private static final Pattern WITHOUT_SEED = Pattern.compile("(?m)^ *@Property(?!\\(.*\\bseed = )");

    @Test
    void everyPropertyTestHasASeed() throws IOException {
        assertThat(Sources.of("test"))
                .isNotEmpty()
                .allSatisfy((name, source) -> assertThat(source).as(name).doesNotContainPattern(WITHOUT_SEED));
    }

    @Test
    void everySeedIsTheOneThatAFailurePrints() throws IOException {
        Pattern another =
                Pattern.compile("(seed = \"|getLong\\(\"seed\", )(?!" + ConsoleReport.DEFAULT_SEED + "\\b)\\d");

        assertThat(Sources.of("test"))
                .allSatisfy((name, source) -> assertThat(source).as(name).doesNotContainPattern(another));
    }

    @Test
    void findsNoGeneratorThatIgnoresSeed() throws IOException {
        Pattern fixedOrAbsent = Pattern.compile("new (Random|SplittableRandom|SimulatedScheduler)\\([\\d_L]*\\)");

        assertThat(Sources.of("test"))
                .allSatisfy((name, source) -> assertThat(source).as(name).doesNotContainPattern(fixedOrAbsent));
    }
}
