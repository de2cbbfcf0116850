package io.effectivelyonce.site;

import java.io.File;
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
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.commonmark.node.Link;

/** Checks the links between pages. It doesn't open external URLs, so that the build needs no network. */
final class Links {
    /** Matches a page of the manual with its optional anchor, as a comment, a message or an alert's URL names it. */
    private static final Pattern NAMED_PAGE = Pattern.compile("\\bdocs/[\\w/-]+\\.md(#[\\w-]+)?");

    private final Path root;
    private final Map<Path, Page> pages = new LinkedHashMap<>();

    private Links(Path root) {
        this.root = root;
    }

    /** Returns the broken links of a checkout, and the pages of the manual that no link leads to. */
    static List<String> problems(Path checkout) throws IOException {
        Links links = new Links(checkout.toAbsolutePath().normalize());
        for (Path file : links.files()) {
            links.pages.put(file, Page.read(file));
        }
        Path docs = links.root.resolve("docs");
        List<String> problems = links.broken();
        problems.addAll(links.orphans(docs.resolve("README.md"), docs));
        return problems;
    }

    /**
     * Returns the pages and headings that these files name, such as {@code docs/README.md}, but that the checkout
     * doesn't have.
     */
    static List<String> brokenIn(Path checkout, List<Path> files) throws IOException {
        Links links = new Links(checkout.toAbsolutePath().normalize());
        List<String> broken = new ArrayList<>();
        for (Path file : files) {
            for (String named : NAMED_PAGE
                    .matcher(Files.readString(file))
                    .results()
                    .map(MatchResult::group)
                    .toList()) {
                LinkTarget to = LinkTarget.of(named);
                String problem = links.problem(links.root.resolve(to.path()), to);
                if (!problem.isEmpty()) {
                    broken.add(name(checkout, file) + ": " + named + " " + problem);
                }
            }
        }
        return broken;
    }

    /** Returns the pages whose links are checked. */
    static List<Path> pagesOf(Path checkout) throws IOException {
        return new Links(checkout).files();
    }

    /** The path of a file in the checkout, with slashes on every system. */
    private static String name(Path checkout, Path file) {
        return checkout.relativize(file).toString().replace(File.separatorChar, '/');
    }

    /** The pages of docs/, and those in the top folders of the checkout, the modules and the archives. */
    private List<Path> files() throws IOException {
        List<Path> folders = new ArrayList<>(List.of(root));
        try (Stream<Path> modules = Files.list(root)) {
            modules.filter(Files::isDirectory).forEach(module -> {
                folders.add(module);
                folders.add(module.resolve("src/main/archive"));
            });
        }
        try (Stream<Path> docs = Files.walk(root.resolve("docs"))) {
            docs.filter(Files::isDirectory).forEach(folders::add);
        }
        List<Path> found = new ArrayList<>();
        for (Path folder :
                folders.stream().distinct().filter(Files::isDirectory).sorted().toList()) {
            try (Stream<Path> files = Files.list(folder)) {
                files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(found::add);
            }
        }
        return found;
    }

    /** Describes each broken link, with its page. */
    private List<String> broken() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Page page : pages.values()) {
            for (Link link : page.links()) {
                String problem = problem(page, LinkTarget.of(link.getDestination()));
                if (!problem.isEmpty()) {
                    broken.add(name(root, page.file()) + ": " + link.getDestination() + " " + problem);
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
        Path docs = root.resolve("docs");
        return page.file().startsWith(docs) && target.startsWith(docs) && Files.isDirectory(target)
                ? "points to a directory, for which the site has no page"
                : problem(target, to);
    }

    private String problem(Path target, LinkTarget to) throws IOException {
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
    private List<String> orphans(Path start, Path below) {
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
                .map(page -> name(root, page) + ": no page links to it")
                .toList();
    }
}
