package io.effectivelyonce.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.site.Sources;
import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class SkippedTestsTest {
    private static final Pattern SKIP = Pattern.compile("(?m)^import .*\\.api\\.(Assumptions|Disabled|condition)\\b");

    @Test
    void noTestCanBeSkippedInCiUnnoticed() throws IOException {
        Map<String, String> tests = Sources.of("test");

        assertThat(tests).isNotEmpty();
        assertThat(tests.keySet())
                .filteredOn(name -> SKIP.matcher(tests.get(name)).find())
                .as("classes that skip tests by themselves: use Prerequisites")
                .isEmpty();
    }
}
