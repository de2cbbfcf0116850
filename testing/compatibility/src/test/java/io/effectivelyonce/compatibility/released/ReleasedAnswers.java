package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares what the command answers with {@code --json} to what the release answered. The exit code must be the same,
 * and every field must still be there with its value. Fields, rows and tables may be added.
 *
 * <p>The answers of a run are written to {@code target/answers}, from where they are copied for a new release.
 */
final class ReleasedAnswers implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Sentences for people, and times. These fields must exist, with any value. */
    private static final Set<String> FREE =
            Set.of("notes", "note", "error", "why", "do", "would", "risk", "replay", "invalid", "at", "since", "time");

    /**
     * Fields that are free only where they hold text: further sentences, and the login name of whoever ran the test.
     */
    private static final Set<String> FREE_TEXT = Set.of(
            "advice",
            "collision",
            "refused",
            "next",
            "decisions",
            "afterwards",
            "correction",
            "rejected",
            "offsets",
            "lost",
            "rate",
            "by",
            "retry-cause",
            "retry-error");

    private final String file;
    private final ObjectNode answers = JSON.createObjectNode();
    private final List<String> changes = new ArrayList<>();

    /** @param name of the file with the released answers */
    ReleasedAnswers(String name) {
        this.file = name + ".json";
    }

    /** Compares the answer to a question of that file, and returns its JSON. */
    JsonNode compare(String question, PackagedCommand.Answer answer) throws IOException {
        ObjectNode now = answers.putObject(question).put("exitCode", answer.exitCode());
        now.set("json", JSON.readTree(answer.out()));
        List<JsonNode> releases = new ArrayList<>();
        for (ReleasedFile release : ReleasedFile.existingOfEachRelease("command/" + file)) {
            release.json().optional(question).ifPresent(releases::add);
        }
        List<String> found = new ArrayList<>();
        releases.forEach(released -> found.addAll(differences("", released, now)));
        if (releases.isEmpty()) {
            found.add("no answer is recorded");
        }
        if (!found.isEmpty()) {
            changes.add(question + ": " + found + " in " + now + answer.err());
        }
        return now.get("json");
    }

    /** What a script that was written for the first would miss in the second. */
    static List<String> differences(String path, JsonNode released, JsonNode now) {
        List<String> found = new ArrayList<>();
        if (released.isObject() && now.isObject()) {
            released.forEachEntry((name, value) -> {
                if (!now.has(name)) {
                    found.add(path + "/" + name + " is missing");
                } else if (name.equals("changed")) {
                    // Its lines are sentences, and a deployment job asks only whether there are any.
                    if (!now.get(name).isArray() || now.get(name).isEmpty() != value.isEmpty()) {
                        found.add(path + "/changed was " + value + " and is " + now.get(name));
                    }
                } else if (!FREE.contains(name) && !(value.isTextual() && FREE_TEXT.contains(name))) {
                    found.addAll(differences(path + "/" + name, value, now.get(name)));
                }
            });
        } else if (released.isArray() && now.isArray()) {
            released.forEach(row -> found.addAll(now.valueStream()
                    .map(candidate -> differences(path, row, candidate))
                    .min(Comparator.comparingInt(List::size))
                    .orElse(List.of(path + " is empty"))));
        } else if (!released.isNull() && !released.equals(now)) {
            found.add(path + " was " + released + " and is " + now);
        }
        return found;
    }

    /** Fails if any answer has changed. */
    @Override
    public void close() throws IOException {
        Path folder = Path.of(System.getProperty("project.root"), "testing/compatibility/target/answers");
        Files.writeString(
                Files.createDirectories(folder).resolve(file),
                answers.propertyStream()
                        .map(answer -> "  " + JSON.valueToTree(answer.getKey()) + ":\n    " + answer.getValue())
                        .collect(Collectors.joining(",\n", "{\n", "\n}\n")));
        assertThat(changes).as("answers that differ from those of the release").isEmpty();
    }
}
