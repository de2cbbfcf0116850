package io.effectivelyonce.site;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;

/** The menu on every page. It contains the pages to which the start page links, grouped by its headings. */
record Menu(List<Group> groups) {
    /** A heading of the start page, and the pages to which the text below it links. */
    record Group(String title, List<Page> pages) {}

    static Menu of(Page index, Map<Path, Page> pages) {
        List<Group> groups = new ArrayList<>();
        Set<Page> named = new HashSet<>(Set.of(index));
        for (Node part = index.document().getFirstChild(); part != null; part = part.getNext()) {
            if (part instanceof Heading heading) {
                groups.add(new Group(Markdown.text(heading), new ArrayList<>()));
            } else if (!groups.isEmpty()) {
                for (Link link : Markdown.links(part)) {
                    Page page = pages.get(index.target(LinkTarget.of(link.getDestination())));
                    if (page != null && named.add(page)) {
                        groups.get(groups.size() - 1).pages().add(page);
                    }
                }
            }
        }
        groups.removeIf(group -> group.pages().isEmpty());
        return new Menu(groups);
    }

    /** The menu for a page, in which this page is marked. */
    String html(Page shown, Function<Page, String> address) {
        StringBuilder html = new StringBuilder();
        for (Group group : groups) {
            html.append("<h2>").append(PageTemplate.escaped(group.title())).append("</h2>\n<ul>\n");
            for (Page page : group.pages()) {
                html.append("<li><a href=\"%s\"%s>%s</a></li>\n"
                        .formatted(
                                address.apply(page),
                                page.equals(shown) ? " aria-current=\"page\"" : "",
                                PageTemplate.escaped(page.title())));
            }
            html.append("</ul>\n");
        }
        return html.toString();
    }
}
