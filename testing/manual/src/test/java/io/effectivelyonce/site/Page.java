package io.effectivelyonce.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;

/**
 * A page of Markdown.
 *
 * @param file the Markdown file
 * @param document the parsed contents
 * @param anchors the anchors of the headings
 */
record Page(Path file, Node document, Map<Heading, String> anchors) {
    static Page read(Path file) throws IOException {
        Node document = Markdown.parse(Files.readString(file));
        return new Page(file, document, Markdown.anchors(document));
    }

    boolean hasAnchor(String anchor) {
        return anchors.containsValue(anchor);
    }

    /** The links of the page, including those to images. */
    List<Link> links() {
        return Markdown.links(document);
    }

    /** The file to which a link on this page points. */
    Path target(LinkTarget destination) {
        return destination.path().isEmpty()
                ? file
                : file.resolveSibling(destination.path()).normalize();
    }
}
