package io.effectivelyonce.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.commonmark.node.Link;

/** Checks the links between pages. It doesn't open external URLs, so that the build needs no network. */
final class Links {
    private final Path root;
    private final Map<Path, Page> pages = new LinkedHashMap<>();

    Links(Path root, List<Page> all) {
        this.root = root;
        all.forEach(page -> pages.put(page.file(), page));
    }

    /** Describes each broken link, with its page. */
    List<String> broken() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Page page : pages.values()) {
            for (Link link : page.links()) {
                String problem = problem(page, LinkTarget.of(link.getDestination()));
                if (!problem.isEmpty()) {
                    broken.add(root.relativize(page.file()) + ": " + link.getDestination() + " " + problem);
                }
            }
        }
        return broken;
    }

    private String problem(Page page, LinkTarget to) throws IOException {
        if (to.isOutside()) {
            return to.path().startsWith("https://") || to.path().startsWith("http://localhost")
                    ? ""
                    : "is not an https address";
        }
        Path target = page.target(to);
        if (!target.startsWith(root) || !Files.exists(target)) {
            return "points to a missing file";
        }
        if (to.anchor().isEmpty() || !to.isPage()) {
            return "";
        }
        Page there = pages.containsKey(target) ? pages.get(target) : Page.read(target);
        return there.hasAnchor(to.anchor()) ? "" : "points to a missing heading";
    }

    /** The pages below a folder that can't be reached by links from the start page. */
    List<String> orphans(Path start, Path below) {
        Set<Path> found = new HashSet<>(Set.of(start));
        Deque<Path> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            Page page = pages.get(open.pop());
            for (Link link : page.links()) {
                Path target = page.target(LinkTarget.of(link.getDestination()));
                if (pages.containsKey(target) && found.add(target)) {
                    open.push(target);
                }
            }
        }
        return pages.keySet().stream()
                .filter(page -> page.startsWith(below) && !found.contains(page))
                .map(page -> root.relativize(page) + ": no page links to it")
                .toList();
    }
}
