package io.effectivelyonce.sink.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

class MultiStringSearchTest {
    @Property(seed = "22")
    void findsExactlyTheContainedStrings(
            @ForAll @Size(min = 1, max = 3)
                    List<@StringLength(min = 1, max = 24) @CharRange(from = 'a', to = 'b') String> strings,
            @ForAll @StringLength(max = 80) @CharRange(from = 'a', to = 'b') String text) {
        MultiStringSearch patterns = new MultiStringSearch(strings);
        assertThat(patterns.anyIn(text.getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(strings.stream().anyMatch(text::contains));
        assertThat(patterns.anyIn((text + strings.get(0) + text).getBytes(StandardCharsets.UTF_8)))
                .isTrue();
    }
}
