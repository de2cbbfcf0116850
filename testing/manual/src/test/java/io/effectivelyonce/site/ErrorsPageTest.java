package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.ShippedModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that an operator who searches the manual for a message finds it as the code writes it. */
@Tag("system")
class ErrorsPageTest {
    /** The first cell of a row: one message, or several that mean the same. */
    private static final Pattern CELL = Pattern.compile("(?m)^\\| (`.*?`) \\| ");

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    @Test
    void everyMessageOnAPageIsOneOfTheCode() throws IOException {
        Set<String> messages =
                messagesInCode().keySet().stream().map(ErrorsPageTest::bare).collect(Collectors.toSet());
        List<String> onPages = messagesOnPages();

        assertThat(onPages).isNotEmpty().doesNotHaveDuplicates();
        assertThat(onPages.stream().filter(message -> !messages.contains(bare(message))))
                .as("messages that the code no longer has, or that were copied wrongly")
                .isEmpty();
    }

    private static Map<String, String> messagesInCode() throws IOException {
        Map<String, String> messages = new TreeMap<>();
        for (String plugin : ShippedModules.plugins()) {
            List<Path> sources = new ArrayList<>();
            for (String shared : ShippedModules.shared()) {
                sources.addAll(sources(shared));
            }
            sources.addAll(sources(plugin));
            messages.putAll(MessageExtractor.in(sources));
        }
        return messages;
    }

    private static List<Path> sources(String module) throws IOException {
        return files(Sources.ROOT.resolve(module).resolve("src/main/java"), ".java");
    }

    private static List<String> messagesOnPages() throws IOException {
        String page = Sources.page("operating/troubleshooting.md");
        return CELL.matcher(page.substring(page.indexOf("\n## Messages\n")))
                .results()
                .flatMap(cell -> CODE.matcher(cell.group(1)).results())
                .map(code -> code.group(1))
                .toList();
    }

    /** The text without dots and spaces at its ends. */
    private static String bare(String text) {
        return text.replaceAll("^[. ]+|[. ]+$", "");
    }

    private static List<Path> files(Path folder, String extension) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(extension)).toList();
        }
    }
}
