package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.ShippedModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class LinksTest {
    @TempDir
    private Path checkout;

    private void page(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @Test
    void thePagesOfThisCheckoutHaveNoBrokenLinksAndAreAllReachable() throws IOException {
        assertThat(Links.problems(Sources.ROOT)).isEmpty();
    }

    @Test
    void thePagesThatCodeAlertsDashboardsAndSamplesNameExist() throws IOException {
        List<String> places = new ArrayList<>(List.of("connect-configs", "docker-compose.yml", "bin", "bundle/src"));
        ShippedModules.all().forEach(module -> places.add(module + "/src/main"));
        places.add("debezium-resume/src/main");
        List<Path> files = new ArrayList<>();
        for (String place : places) {
            try (Stream<Path> found = Files.walk(Sources.ROOT.resolve(place))) {
                found.filter(each -> Files.isRegularFile(each) && !each.endsWith(".DS_Store"))
                        .forEach(files::add);
            }
        }

        assertThat(files).contains(Sources.ROOT.resolve("connect-configs/monitoring/alerts.yml"));
        assertThat(Links.brokenIn(Sources.ROOT, files)).isEmpty();
    }

    @Test
    void aMissingPageOrHeadingThatAnAlertNamesIsFound() throws IOException {
        page("docs/a.md", "# A\n## Down");
        page("alerts.yml", "https://example.com/docs/a.md#down https://example.com/docs/a.md#slow, see docs/b.md.");

        assertThat(Links.brokenIn(checkout, List.of(checkout.resolve("alerts.yml"))))
                .containsExactly(
                        "alerts.yml: docs/a.md#slow points to a missing heading",
                        "alerts.yml: docs/b.md points to a missing file");
    }

    @Test
    void aLinkToAMissingFileIsFoundAlsoOutsideOfTheDocumentation() throws IOException {
        page("docs/README.md", "# Home\n[gone](gone.md)");
        page("README.md", "[gone](docs/gone.md)");

        assertThat(Links.problems(checkout))
                .containsExactlyInAnyOrder(
                        "docs/README.md: gone.md points to a missing file",
                        "README.md: docs/gone.md points to a missing file");
    }

    @Test
    void findsLinkToDirectoryOfSite() throws IOException {
        page("docs/README.md", "# Home\n[results](figures) [samples](../samples)");
        page("docs/figures/a.json", "{}");
        page("samples/a.json", "{}");

        assertThat(Links.problems(checkout))
                .containsExactly("docs/README.md: figures points to a directory, for which the site has no page");
    }

    @Test
    void aLinkToAMissingHeadingIsFound() throws IOException {
        page("docs/README.md", "# Home\n[there](a.md#what-is-it) [not there](a.md#what-was-it) [here](#home)");
        page("docs/a.md", "# A\n## What is `it`?");

        assertThat(Links.problems(checkout))
                .containsExactly("docs/README.md: a.md#what-was-it points to a missing heading");
    }

    @Test
    void aPageThatCannotBeReachedIsFound() throws IOException {
        page("docs/README.md", "# Home\n[a](deep/a.md)");
        page("docs/deep/a.md", "# A\n[b](../b.md)");
        page("docs/b.md", "# B");
        page("docs/c.md", "# C\n[home](README.md)");

        assertThat(Links.problems(checkout)).containsExactly("docs/c.md: no page links to it");
    }

    @Test
    void anUnprotectedAddressIsFound() throws IOException {
        page("docs/README.md", "# Home\n[bad](http://example.com) [good](https://example.com)");

        assertThat(Links.problems(checkout))
                .containsExactly("docs/README.md: http://example.com is not an https address");
    }
}
