package io.effectivelyonce.sink.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads parts of the manual's pages, for tests that run or check what a page says. */
public final class ManualPage {
    private ManualPage() {}

    /**
     * Returns the text below a heading, with its subsections.
     *
     * @param page the path of the page within the folder docs
     */
    public static String section(String page, String heading) throws IOException {
        String text = Files.readString(Path.of(System.getProperty("project.root"), "docs", page));
        Matcher start =
                Pattern.compile("(?m)^(##+) " + Pattern.quote(heading) + "$").matcher(text);
        assertThat(start.find()).as("%s has the heading '%s'", page, heading).isTrue();
        return text.substring(start.end()).split("(?m)^#{2," + start.group(1).length() + "} ", 2)[0];
    }

    /** Returns the code blocks of a section whose language matches a regular expression. */
    public static List<String> blocks(String page, String heading, String language) throws IOException {
        return Pattern.compile("(?s)```(?:" + language + ")\n(.*?)```")
                .matcher(section(page, heading))
                .results()
                .map(block -> block.group(1))
                .toList();
    }
}
