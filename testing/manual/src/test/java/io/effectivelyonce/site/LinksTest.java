package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    void aLinkToAMissingFileIsFoundAlsoOutsideOfTheDocumentation() throws IOException {
        page("docs/README.md", "# Home\n[gone](gone.md)");
        page("README.md", "[gone](docs/gone.md)");

        assertThat(Links.problems(checkout))
                .containsExactlyInAnyOrder(
                        "docs/README.md: gone.md points to a missing file",
                        "README.md: docs/gone.md points to a missing file");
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
