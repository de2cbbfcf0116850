package io.effectivelyonce.site;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.CustomNode;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;

/**
 * A search result: a paragraph, a row of a table or a block of code.
 *
 * @param address the address of the heading above the passage
 * @param text the text of the passage; for a row of a table, with one line for each cell
 */
record SearchEntry(String address, String page, String heading, String text) {
    /** The passages of a page that is published at this address. */
    static List<SearchEntry> of(Page page, String address) {
        List<SearchEntry> passages = new ArrayList<>();
        page.document().accept(new AbstractVisitor() {
            private String place = address + "#";
            private String heading = page.title();

            @Override
            public void visit(Heading next) {
                place = address + "#" + page.anchors().get(next);
                heading = Markdown.text(next);
            }

            @Override
            public void visit(Paragraph paragraph) {
                add(Markdown.text(paragraph));
            }

            @Override
            public void visit(CustomNode node) {
                if (node instanceof TableRow) {
                    List<String> cells = new ArrayList<>();
                    for (Node cell = node.getFirstChild(); cell != null; cell = cell.getNext()) {
                        cells.add(Markdown.text(cell));
                    }
                    add(String.join("\n", cells));
                } else {
                    visitChildren(node);
                }
            }

            @Override
            public void visit(FencedCodeBlock code) {
                add(code.getLiteral());
            }

            @Override
            public void visit(IndentedCodeBlock code) {
                add(code.getLiteral());
            }

            private void add(String text) {
                passages.add(new SearchEntry(place, page.title(), heading, text));
            }
        });
        return passages;
    }

    /** A script with the passages, which search.js reads. */
    static String script(List<SearchEntry> passages) {
        return passages.stream()
                .map(each -> "{address:%s,page:%s,heading:%s,text:%s}"
                        .formatted(quoted(each.address), quoted(each.page), quoted(each.heading), quoted(each.text)))
                .collect(Collectors.joining(",\n", "globalThis.passages = [\n", "\n];\n"));
    }

    private static String quoted(String text) {
        return '"' + text.strip().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
