package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that users read about earlier releases only in docs/upgrading.md, and about the last one in the changelog. */
@Tag("system")
class EarlierVersionsTest {
    private static final List<String> EXEMPT = List.of("CHANGELOG.md", "docs/upgrading.md", "docs/contributing");

    /** The version with which a benchmark ran is part of its method. */
    private static final String BENCHMARK = "`bin/bench all[^`]*`\\S* with version [\\d.]+";

    private static final String COMMENT = "(?m)^\\s*(/?\\*|//).*";

    @Test
    void mentionsNoReleaseOnUserPages() throws IOException {
        List<Path> pages = Links.pagesOf(Sources.ROOT).stream()
                .filter(page -> EXEMPT.stream().map(Sources.ROOT::resolve).noneMatch(page::startsWith))
                .toList();
        Pattern release = anyOf(ReleasedVersion.all().stream());
        List<String> mentions = new ArrayList<>();
        for (Path page : pages) {
            linesWith(release, Files.readString(page).replaceAll(BENCHMARK, ""))
                    .forEach(line -> mentions.add(Sources.ROOT.relativize(page) + ": " + line));
        }

        assertThat(pages).contains(Sources.ROOT.resolve("README.md"), Sources.ROOT.resolve("docs/compatibility.md"));
        assertThat(mentions).isEmpty();
    }

    @Test
    void mentionsNoReleaseInMessages() throws IOException {
        Pattern release = anyOf(ReleasedVersion.all().stream());

        assertThat(Sources.of("main").values())
                .isNotEmpty()
                .flatMap(source -> linesWith(release, source.replaceAll(COMMENT, "")))
                .isEmpty();
    }

    @Test
    void coversOnlyNextVersionInChangelog() throws IOException {
        String changelog = Files.readString(Sources.ROOT.resolve("CHANGELOG.md"));
        List<ReleasedVersion> releases = ReleasedVersion.all();

        assertThat(changelog.lines().filter(line -> line.startsWith("## ")))
                .singleElement()
                .isNotEqualTo("## " + releases.get(0).name());
        assertThat(linesWith(anyOf(releases.stream().skip(1)), changelog)).isEmpty();
    }

    private static Pattern anyOf(Stream<ReleasedVersion> releases) {
        return Pattern.compile(releases.map(release -> Pattern.quote(release.number()))
                .collect(Collectors.joining("|", "(?<![\\d.])(", ")(?!\\.?\\d)")));
    }

    private static List<String> linesWith(Pattern release, String text) {
        return text.lines().filter(release.asPredicate()).toList();
    }
}
