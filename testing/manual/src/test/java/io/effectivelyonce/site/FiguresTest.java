package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.junit.jupiter.api.Test;

/** Tests that the images of the manual match its text. {@code -Ddocs.write} draws them again. */
class FiguresTest {
    private static final Path DOCS = Sources.ROOT.resolve("docs");
    private static final Pattern FIGURE = Pattern.compile("\\d[\\d,.]*\\d");

    @Test
    void everyImageMatchesTheText() throws IOException {
        Map<String, String> drawn = bars("operating/performance.md");
        assertThat(drawn).isNotEmpty();
        drawn.put(
                "event-path.svg",
                new Flowchart(Sources.page("event-path.mmd")).svg("The way of an event through the plugins"));

        for (Map.Entry<String, String> image : drawn.entrySet()) {
            Path file = DOCS.resolve(image.getKey());
            if (System.getProperty("docs.write") != null) {
                Files.writeString(file, image.getValue());
            }
            assertThat(file)
                    .as("draw it again with mvn -pl testing/manual -am -Dtest=FiguresTest"
                            + " -Dsurefire.failIfNoSpecifiedTests=false -Ddocs.write test")
                    .hasContent(image.getValue());
        }
    }

    @Test
    void theFiguresOfTheReadmeAreThoseOfThePage() throws IOException {
        String readme = Files.readString(Sources.ROOT.resolve("README.md"));
        String figures = readme.substring(readme.indexOf("\n## Figures\n"), readme.indexOf("\n## Pages\n"));
        String page = Sources.page("operating/performance.md");

        assertThat(FIGURE.matcher(figures).results())
                .hasSizeGreaterThan(5)
                .allSatisfy(figure -> assertThat(page).contains(figure.group()));
    }

    /** Draws the bar charts of a page. Each image directly above a table shows that table. */
    private static Map<String, String> bars(String page) throws IOException {
        Map<String, String> drawn = new TreeMap<>();
        for (Node part = Markdown.parse(Sources.page(page)).getFirstChild(); part != null; part = part.getNext()) {
            if (part instanceof Paragraph
                    && part.getFirstChild() instanceof Image image
                    && part.getNext() instanceof TableBlock table) {
                drawn.put(
                        Path.of(page).resolveSibling(image.getDestination()).toString(),
                        BarChart.of(Markdown.text(image), table).svg());
            }
        }
        return drawn;
    }
}
