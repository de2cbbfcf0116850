package io.effectivelyonce.site.figures;

import io.effectivelyonce.site.Markdown;
import java.util.ArrayList;
import java.util.List;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.Node;
import org.commonmark.node.StrongEmphasis;

/**
 * Draws a table as bars. The first column has the names and the second one the numbers. Bold names are those of this
 * project.
 */
record BarChart(String title, List<Bar> bars) {
    private static final double LABELS = 330;
    private static final double MAX_WIDTH = 400;
    private static final double ROW = 26;

    /** A row of the table. */
    record Bar(String name, boolean own, String number) {
        double value() {
            return Double.parseDouble(number.replace(",", ""));
        }
    }

    static BarChart of(String title, TableBlock table) {
        List<Bar> bars = new ArrayList<>();
        for (Node part = table.getFirstChild(); part != null; part = part.getNext()) {
            if (part instanceof TableBody) {
                for (Node row = part.getFirstChild(); row instanceof TableRow; row = row.getNext()) {
                    Node name = row.getFirstChild();
                    bars.add(new Bar(
                            Markdown.text(name),
                            name.getFirstChild() instanceof StrongEmphasis,
                            Markdown.text(name.getNext())));
                }
            }
        }
        return new BarChart(title, bars);
    }

    String svg() {
        Svg svg = new Svg(title);
        double longest = bars.stream().mapToDouble(Bar::value).max().orElseThrow();
        double y = 4;
        for (Bar bar : bars) {
            double width = Math.max(1, MAX_WIDTH * bar.value() / longest);
            svg.text(bar.own() ? "strong" : "", "end", LABELS, y + 15, bar.name());
            svg.rectangle(bar.own() ? "ownbar" : "bar", LABELS + 10, y + 2, width, ROW - 8);
            svg.text(bar.own() ? "strong" : "", "start", LABELS + 18 + width, y + 15, bar.number());
            y += ROW;
        }
        return svg.drawn(LABELS + MAX_WIDTH + 80, y);
    }
}
