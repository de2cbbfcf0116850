package io.effectivelyonce.site;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** The HTML around the contents of each page, and the files that all pages share. */
final class PageTemplate {
    static final String NAME = "Effectively Once";

    private static final List<String> FILES = List.of("site.css", "search.js");

    private final String html;

    PageTemplate() throws IOException {
        try (InputStream page = PageTemplate.class.getResourceAsStream("page.html")) {
            html = new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Copies the files that all pages share to the folder of the site. */
    static void copyTo(Path folder) throws IOException {
        for (String name : FILES) {
            try (InputStream file = PageTemplate.class.getResourceAsStream(name)) {
                Files.copy(file, folder.resolve(name), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    /**
     * Creates the HTML of a page.
     *
     * @param address its address in the site
     */
    String around(String title, String address, String menu, String body) {
        return html.replace("{title}", escaped(title.equals(NAME) ? title : title + " – " + NAME))
                .replace("{root}", root(address))
                .replace("{page}", address)
                .replace("{menu}", menu)
                .replace("{body}", body);
    }

    /** The relative path from a page to the folder of the site: empty, or {@code ../} once or more. */
    static String root(String address) {
        return "../".repeat((int) address.chars().filter(each -> each == '/').count());
    }

    static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }
}
