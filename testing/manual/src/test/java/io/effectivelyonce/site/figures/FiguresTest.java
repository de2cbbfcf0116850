package io.effectivelyonce.site.figures;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.site.Markdown;
import io.effectivelyonce.site.Sources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that figures and images match the run that {@code bin/bench all} has recorded. {@code -Ddocs.write} writes them
 * again.
 */
@Tag("system")
class FiguresTest {
    private static final Path DOCS = Sources.ROOT.resolve("docs");
    private static final Path TEMPLATE = Sources.ROOT.resolve("testing/benchmarks/figures.md");

    @Test
    void theFiguresAndImagesAreThoseOfTheRecordedRun() throws IOException {
        FigureBlocks blocks = new FigureBlocks(Files.readString(TEMPLATE), FiguresTest::report);
        for (Path page : List.of(Sources.ROOT.resolve("README.md"), DOCS.resolve("operating/performance.md"))) {
            assertThat(page).content().contains("<!-- figures: ");
            assertContent(page, blocks.renew(Files.readString(page)));
        }

        Map<String, String> drawn = bars("operating/performance.md");
        assertThat(drawn).isNotEmpty();
        for (Map.Entry<String, String> image : drawn.entrySet()) {
            assertContent(DOCS.resolve(image.getKey()), image.getValue());
        }
    }

    @Test
    void dividesThePrintedNumbers() {
        // The quotient of the exact values would be printed as 1.1.
        JsonNode report =
                new ObjectMapper().createObjectNode().put("ours", 11_451.0).put("peer", 10_049.0);
        String block = "<!-- figures: rates -->\n{run/ours} / {run/peer} = {run/ours : run/peer}\n<!-- end -->\n";

        assertThat(new FigureBlocks(block, name -> report).renew(block)).contains("11,500 / 10,000 = 1.2");
    }

    @Test
    void omitsTheLineOfAnOptionalFigureThatIsNotRecorded() {
        JsonNode report = new ObjectMapper().createObjectNode().put("old", 120.0);
        String block = "<!-- figures: rates -->\nold: {run/old?}\nnew: {run/new?}, {run/new : run/old}\n<!-- end -->\n";

        assertThat(new FigureBlocks(block, name -> report).renew(block))
                .isEqualTo("<!-- figures: rates -->\nold: 120\n<!-- end -->\n");
    }

    @Test
    void theFlowchartMatchesItsSource() throws IOException {
        assertContent(
                DOCS.resolve("event-path.svg"),
                new Flowchart(Sources.page("event-path.mmd")).svg("The way of an event through the plugins"));
    }

    private static void assertContent(Path file, String content) throws IOException {
        if (System.getProperty("docs.write") != null) {
            Files.writeString(file, content);
        }
        assertThat(file)
                .as("write it again with ./mvnw -pl testing/manual -am -Dtest=FiguresTest -Ddocs.write test")
                .usingCharset(StandardCharsets.UTF_8)
                .hasContent(content);
    }

    private static JsonNode report(String name) {
        Path file = DOCS.resolve("operating/figures/" + name + ".json");
        try {
            return new ObjectMapper().readTree(file.toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
