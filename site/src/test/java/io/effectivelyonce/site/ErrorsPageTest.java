package io.effectivelyonce.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that every error message names a remedy, either itself or on the pages about errors. Parts of a longer message need none of their
 * own; messages-without-a-row.txt lists them below that message.
 */
class ErrorsPageTest {
    private static final List<String> SHARED = List.of("common/core", "common/sink", "common/http", "common/database");
    private static final List<String> PLUGINS =
            List.of("outbox-smt", "dedupe-jdbc-sink", "es-versioned-sink", "idempotent-http-sink");

    private static final Path DOCS = Sources.ROOT.resolve("docs");

    /** The first cell of a row: one message, or several that mean the same. */
    private static final Pattern CELL = Pattern.compile("(?m)^\\| (`.*?`) \\| ");

    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /** Matches three words in a row. A message also has a fourth word; shorter strings may be something else. */
    private static final Pattern SENTENCE = Pattern.compile("\\b[a-z']+ [a-z']+ [a-z']+\\b");

    private static final Pattern WORD = Pattern.compile("[A-Za-z][a-z']*");
    private static final int WORDS = 4;

    private static final Pattern SQL = Pattern.compile(
            "(?is)\\(?(select|insert|update|delete|create|alter|drop|set|with|lock|from|where|on conflict|values|and|or|partition)\\b.*");

    /** An imperative at the beginning of a part of the sentence, or what the value must be. */
    private static final Pattern REMEDY = Pattern.compile(
            "(?i)(?:^|[;:,.(] (?:or |and |then |please |to [^;:.]+ )?)(?:add|ask|change|check|choose|close|compare|convert|correct|create|drop|enclose"
                    + "|find|flatten|give|grant|have|keep|leave|let|list|look|make|map|move|name|partition|put|quote|raise|remove|rename|repair"
                    + "|report|restart|run|say|send|set|start|switch|take|unwrap|use|write)\\b"
                    + "|^(?:\\S+ )?(?:must|needs)\\b|[;:] [^;:]*\\b(?:must|needs)\\b");

    private static final String WITHOUT_A_ROW = "/messages-without-a-row.txt";

    @Test
    void everyMessageOfTheCodeNamesARemedy() throws IOException {
        Set<String> parts = new HashSet<>();
        withoutARow().values().forEach(parts::addAll);
        Map<String, String> missing = new TreeMap<>();
        messagesInCode().forEach((text, owner) -> {
            boolean isSentence = SENTENCE.matcher(text).find()
                    && WORD.matcher(text).results().count() >= WORDS;
            if (isSentence && !SQL.matcher(text).matches() && !parts.contains(text)) {
                missing.put(text, owner);
            }
        });
        String pages = pages();
        missing.keySet().removeIf(text -> tellsWhatToDo(text, pages));

        assertThat(missing)
                .as(
                        "messages without a remedy, and the classes that contain them: name the remedy in the message, or in a row of docs/errors.md or"
                                + " docs/errors/; a part of another message belongs below that one in messages-without-a-row.txt")
                .isEmpty();
    }

    @Test
    void messagesWithoutARowArePartsOfAMessageWithARemedy() throws IOException {
        Set<String> messages = messagesInCode().keySet();
        String pages = pages();

        withoutARow().forEach((message, parts) -> {
            assertThat(messages).as("strings in the code").containsAll(parts);
            if (!message.isEmpty()) {
                assertThat(messages).contains(message);
                assertThat(tellsWhatToDo(message, pages)).as(message).isTrue();
            }
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "is missing; set version.from to where it is | true",
                "must be lower case | true",
                "two headers have one name. Let the producer keep one | true",
                "is not set, and nothing is said about the use of it | false",
                "a failed statement must undo the whole transaction | false",
            })
    void aRemedyIsAnImperativeOrWhatAValueMustBe(String message, boolean remedy) {
        assertThat(REMEDY.matcher(message).find()).isEqualTo(remedy);
    }

    private static boolean tellsWhatToDo(String message, String pages) {
        return REMEDY.matcher(message).find() || pages.contains(bare(message));
    }

    /**
     * The parts of messages, by the message that they belong to. The empty key has messages that operators don't see, or see with the
     * request to report them.
     */
    private static Map<String, Set<String>> withoutARow() throws IOException {
        Map<String, Set<String>> parts = new TreeMap<>();
        String message = "";
        try (InputStream file = ErrorsPageTest.class.getResourceAsStream(WITHOUT_A_ROW)) {
            for (String line : new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (line.startsWith("    ")) {
                    parts.computeIfAbsent(message, key -> new TreeSet<>()).add(line.strip());
                } else if (!line.startsWith("#") && !line.isBlank()) {
                    message = line.equals("(none)") ? "" : line.strip();
                }
            }
        }
        return parts;
    }

    @Test
    void everyMessageOnAPageIsOneOfTheCode() throws IOException {
        Set<String> messages =
                messagesInCode().keySet().stream().map(ErrorsPageTest::bare).collect(Collectors.toSet());
        List<String> onPages = messagesOnPages();

        assertThat(onPages).hasSizeGreaterThan(100).doesNotHaveDuplicates();
        assertThat(onPages.stream().filter(message -> !messages.contains(bare(message))))
                .as("messages that the code no longer has, or that were copied wrongly")
                .isEmpty();
    }

    private static Map<String, String> messagesInCode() throws IOException {
        Map<String, String> messages = new TreeMap<>();
        for (String plugin : PLUGINS) {
            List<Path> sources = new ArrayList<>();
            for (String shared : SHARED) {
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
        List<Path> pages = new ArrayList<>(files(DOCS.resolve("errors"), ".md"));
        pages.add(DOCS.resolve("errors.md"));
        List<String> messages = new ArrayList<>();
        for (Path page : pages) {
            CELL.matcher(Files.readString(page))
                    .results()
                    .forEach(cell -> CODE.matcher(cell.group(1))
                            .results()
                            .forEach(code -> messages.add(page.getFileName() + ": " + code.group(1))));
        }
        return messages.stream()
                .distinct()
                .map(each -> each.substring(each.indexOf(": ") + 2))
                .toList();
    }

    /** The text of all pages, because some remedies are on the pages about options and metrics. */
    private static String pages() throws IOException {
        StringBuilder text = new StringBuilder();
        for (String extension : List.of(".md", ".json")) {
            for (Path page : files(DOCS, extension)) {
                text.append(Files.readString(page).replace("`", "")).append(' ');
            }
        }
        return text.toString().replaceAll("\\s+", " ");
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
