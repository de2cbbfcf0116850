package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the classes and methods that the contributors' pages name exist, so that a rename can't leave a page
 * behind.
 */
@Tag("system")
class ClassesOnPagesTest {
    /**
     * Matches a class in backticks, optionally with one member. A word without a lower-case letter is SQL or a
     * placeholder.
     */
    private static final Pattern NAME = Pattern.compile("`([A-Z][A-Z0-9]*[a-z]\\w*)(?:\\.(\\w+))?(?:\\(\\))?`");

    /** These classes belong to Kafka or to the JDK. */
    private static final Set<String> LIBRARY_CLASSES =
            Set.of("JsonConverter", "MockConsumer", "SQLException", "WorkerSinkTask");

    /** Holds the source code of each top-level class by its simple name. Classes with the same name share an entry. */
    private static final Map<String, String> SOURCES = new HashMap<>();

    @BeforeAll
    static void readSources() throws IOException {
        readSourcesIn(Sources.ROOT);
    }

    /** Skips hidden folders and the output of builds, where classes that were since renamed may remain. */
    private static void readSourcesIn(Path folder) throws IOException {
        for (Path path : list(folder)) {
            String name = path.getFileName().toString();
            if (name.endsWith(".java")) {
                SOURCES.merge(name.replace(".java", ""), Files.readString(path), String::concat);
            } else if (Files.isDirectory(path) && !name.startsWith(".") && !name.equals("target")) {
                readSourcesIn(path);
            }
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.sorted().toList();
        }
    }

    @Test
    void everyClassAndMethodOnTheContributorsPagesExists() throws IOException {
        List<Path> pages = list(Sources.ROOT.resolve("docs/contributing")).stream()
                .filter(file -> file.toString().endsWith(".md"))
                .toList();
        List<String> missing = new ArrayList<>();
        for (Path page : pages) {
            missingIn(Files.readString(page)).forEach(name -> missing.add(page.getFileName() + ": " + name));
        }

        assertThat(pages).isNotEmpty();
        assertThat(missing)
                .as("names that the code doesn't have; correct the page, or add a library's class to LIBRARY_CLASSES")
                .isEmpty();
    }

    @Test
    void onlyMissingClassesAndMembersAreFound() {
        String page =
                "`Page`, `Page.read`, `WorkerSinkTask`, `COPY`, `xmin`, `NoSuchClass`, `Page.readString`, `Page.Inner`";

        assertThat(missingIn(page)).containsExactly("`NoSuchClass`", "`Page.readString`", "`Page.Inner`");
    }

    private static List<String> missingIn(String page) {
        return NAME.matcher(page)
                .results()
                .filter(name -> !exists(name.group(1), name.group(2)))
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    /** @param member the name of a method or a nested class; null if the page names only the class */
    private static boolean exists(String className, String member) {
        String source = SOURCES.get(className);
        if (source == null) {
            return LIBRARY_CLASSES.contains(className);
        }
        return member == null || declares(source, member);
    }

    /** A method's declaration differs from a call in that its name follows a return type. */
    private static boolean declares(String source, String member) {
        String nestedClass = "\\b(class|interface|enum|record) " + member + "\\b";
        String method = "[\\w>\\]](?<!return|new|throw|->) " + member + "\\(";
        return Pattern.compile(nestedClass + "|" + method).matcher(source).find();
    }
}
