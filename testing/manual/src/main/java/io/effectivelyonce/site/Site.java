package io.effectivelyonce.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.commonmark.node.Link;

/** Creates a site from the pages of docs/. */
public final class Site {
    private static final String INDEX = "README.md";

    private final Path root;
    private final Path docs;
    private final String repository;
    private final List<Page> pages;

    private Site(Path root, String repository, List<Page> pages) {
        this.root = root;
        this.docs = root.resolve("docs");
        this.repository = repository;
        this.pages = pages;
    }

    /**
     * Writes the site, or fails with a list of the broken links.
     *
     * @param arguments the checkout, the folder of the site, and the address of the repository, for links to files outside of docs/
     */
    public static void main(String[] arguments) throws IOException {
        Site site = of(Path.of(arguments[0]), arguments[2]);
        List<String> problems = site.problems();
        if (!problems.isEmpty()) {
            throw new IllegalStateException(
                    "The pages have " + problems.size() + " broken links:\n" + String.join("\n", problems));
        }
        site.write(Path.of(arguments[1]));
    }

    /** Reads the pages of a checkout. */
    static Site of(Path checkout, String repository) throws IOException {
        Path root = checkout.toAbsolutePath().normalize();
        List<Page> pages = new ArrayList<>();
        for (Path file : files(root)) {
            pages.add(Page.read(file));
        }
        return new Site(root, repository, pages);
    }

    /** The pages of docs/, and those in the top folders of the checkout, the modules and the archives, whose links are checked too. */
    private static List<Path> files(Path root) throws IOException {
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
        List<Path> pages = new ArrayList<>();
        for (Path folder :
                folders.stream().distinct().filter(Files::isDirectory).sorted().toList()) {
            try (Stream<Path> files = Files.list(folder)) {
                pages.addAll(files.filter(file -> file.toString().endsWith(".md"))
                        .sorted()
                        .toList());
            }
        }
        return pages;
    }

    List<String> problems() throws IOException {
        Links links = new Links(root, pages);
        List<String> problems = new ArrayList<>(links.broken());
        problems.addAll(links.orphans(docs.resolve(INDEX), docs));
        return problems;
    }

    /** Writes a page of HTML for each page of docs/, and copies the other files. */
    void write(Path folder) throws IOException {
        Map<Path, Page> published = new LinkedHashMap<>();
        pages.stream().filter(page -> page.file().startsWith(docs)).forEach(page -> published.put(page.file(), page));
        Menu menu = Menu.of(published.get(docs.resolve(INDEX)), published);
        PageTemplate frame = new PageTemplate();
        List<SearchEntry> passages = new ArrayList<>();
        for (Page page : published.values()) {
            passages.addAll(SearchEntry.of(page, address(page)));
            Path file = folder.resolve(address(page));
            Files.createDirectories(file.getParent());
            Files.writeString(file, render(page, menu, frame));
        }
        PageTemplate.copyTo(folder);
        Files.writeString(folder.resolve("passages.js"), SearchEntry.script(passages));
        for (Path file : otherFiles()) {
            Path copy = folder.resolve(docs.relativize(file).toString());
            Files.createDirectories(copy.getParent());
            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private List<Path> otherFiles() throws IOException {
        try (Stream<Path> files = Files.walk(docs)) {
            return files.filter(file ->
                            Files.isRegularFile(file) && !file.toString().endsWith(".md"))
                    .toList();
        }
    }

    private String render(Page page, Menu menu, PageTemplate frame) {
        page.links().forEach(link -> link.setDestination(published(page, link)));
        String root = PageTemplate.root(address(page));
        return frame.around(
                page.title(),
                address(page),
                menu.html(page, other -> root + address(other)),
                Markdown.html(page.document(), page.anchors()));
    }

    /** The address of a page in the site. */
    private String address(Page page) {
        return html(docs.relativize(page.file()).toString());
    }

    /** The target of a link on the site. */
    private String published(Page page, Link link) {
        LinkTarget to = LinkTarget.of(link.getDestination());
        if (to.isOutside()) {
            return link.getDestination();
        }
        String anchor = to.anchor().isEmpty() ? "" : "#" + to.anchor();
        Path target = page.target(to);
        if (target.startsWith(docs)) {
            return to.isPage() ? html(to.path()) + anchor : link.getDestination();
        }
        return repository + "/blob/main/" + root.relativize(target) + anchor;
    }

    private static String html(String page) {
        return page.replaceFirst("(^|/)README\\.md$", "$1index.html").replaceFirst("\\.md$", ".html");
    }
}
