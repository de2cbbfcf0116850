package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteTest {
    private static final String REPOSITORY = "https://example.com/repository";

    @TempDir
    private Path checkout;

    private void page(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private Site site() throws IOException {
        return Site.of(checkout, REPOSITORY);
    }

    @Test
    void thePagesOfThisCheckoutHaveNoBrokenLinksAndAreAllReachable() throws IOException {
        assertThat(Site.of(Path.of(System.getProperty("project.root")), REPOSITORY)
                        .problems())
                .isEmpty();
    }

    @Test
    void aLinkToAMissingFileIsFoundAlsoOutsideOfTheDocumentation() throws IOException {
        page("docs/README.md", "# Home\n[gone](gone.md)");
        page("README.md", "[gone](docs/gone.md)");

        assertThat(site().problems())
                .containsExactlyInAnyOrder(
                        "docs/README.md: gone.md points to a missing file",
                        "README.md: docs/gone.md points to a missing file");
    }

    @Test
    void aLinkToAMissingHeadingIsFound() throws IOException {
        page("docs/README.md", "# Home\n[there](a.md#what-is-it) [not there](a.md#what-was-it) [here](#home)");
        page("docs/a.md", "# A\n## What is `it`?");

        assertThat(site().problems()).containsExactly("docs/README.md: a.md#what-was-it points to a missing heading");
    }

    @Test
    void aPageThatCannotBeReachedIsFound() throws IOException {
        page("docs/README.md", "# Home\n[a](deep/a.md)");
        page("docs/deep/a.md", "# A\n[b](../b.md)");
        page("docs/b.md", "# B");
        page("docs/c.md", "# C\n[home](README.md)");

        assertThat(site().problems()).containsExactly("docs/c.md: no page links to it");
    }

    @Test
    void anUnprotectedAddressIsFound() throws IOException {
        page("docs/README.md", "# Home\n[bad](http://example.com) [good](https://example.com)");

        assertThat(site().problems()).containsExactly("docs/README.md: http://example.com is not an https address");
    }

    @Test
    void linksOfTheSiteLeadToItsPagesOrToTheRepository() throws IOException {
        page("docs/README.md", "# Home\n[a](deep/a.md#a) [code](../pom.xml)");
        page("docs/deep/a.md", "# A\n\n| x |\n| --- |\n| y |\n\n[home](../README.md)");
        page("pom.xml", "<project/>");

        Path folder = checkout.resolve("site");
        site().write(folder);

        assertThat(folder.resolve("index.html"))
                .content()
                .contains("href=\"deep/a.html#a\"", "href=\"" + REPOSITORY + "/blob/main/pom.xml\"");
        assertThat(folder.resolve("deep/a.html"))
                .content()
                .contains("<h1 id=\"a\">", "<td>y</td>", "href=\"../index.html\"");
    }

    @Test
    void otherFilesArePublishedUnchanged() throws IOException {
        page("docs/README.md", "# Home\n[options](reference/sink.json)");
        page("docs/reference/sink.json", "{}");

        site().write(checkout.resolve("site"));

        assertThat(checkout.resolve("site/reference/sink.json")).hasContent("{}");
        assertThat(checkout.resolve("site/index.html")).content().contains("href=\"reference/sink.json\"");
    }

    @Test
    void everyPageHasTheMenuOfTheStartPage() throws IOException {
        page(
                "docs/README.md",
                "# Home\n## Operate\n* [errors](errors.md), [of the sink](errors/sink.md)\n* [code](../pom.xml)");
        page("docs/errors.md", "# Errors & more");
        page("docs/errors/sink.md", "# The sink's");
        page("pom.xml", "<project/>");

        site().write(checkout.resolve("site"));

        assertThat(checkout.resolve("site/errors/sink.html"))
                .content()
                .contains(
                        "<h2>Operate</h2>",
                        "<li><a href=\"../errors.html\">Errors &amp; more</a></li>",
                        "<li><a href=\"../errors/sink.html\" aria-current=\"page\">The sink's</a></li>")
                .doesNotContain("pom.xml");
    }
}
