package io.effectivelyonce.compatibility.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A file with data of a release. */
record ReleasedFile(Path path) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The file with this name. */
    static ReleasedFile of(String name) {
        return new ReleasedFile(
                Path.of(System.getProperty("project.root"), "testing/compatibility/src/test/resources/released")
                        .resolve(name));
    }

    /** The file with this name of each release that has one, the oldest first. */
    static List<ReleasedFile> ofEachRelease(String name) {
        List<ReleasedFile> files = existingOfEachRelease(name);
        assertThat(files).as(name).isNotEmpty();
        return files;
    }

    /** The same if there may be none. */
    static List<ReleasedFile> existingOfEachRelease(String name) {
        return Stream.of(
                        "", "0.1.0/", "0.2.0/", "0.3.0/", "0.4.0/", "0.5.0/", "0.6.0/", "0.7.0/", "0.8.0/", "0.9.0/",
                        "0.10.0/", "0.11.0/", "0.12.0/", "0.13.0/", "0.14.0/", "0.15.0/")
                .map(folder -> of(folder + name))
                .filter(file -> Files.exists(file.path()))
                .toList();
    }

    /** The elements of the JSON arrays with this name of all releases. */
    static List<JsonNode> elementsOfEachRelease(String name) throws IOException {
        List<JsonNode> elements = new ArrayList<>();
        for (ReleasedFile file : ofEachRelease(name)) {
            file.json().forEach(elements::add);
        }
        return elements;
    }

    /** The lines of the files with this name of all releases. */
    static List<String> linesOfEachRelease(String name) throws IOException {
        List<String> lines = new ArrayList<>();
        for (ReleasedFile file : ofEachRelease(name)) {
            lines.addAll(file.lines());
        }
        return lines;
    }

    /** The files in a folder. */
    static Stream<ReleasedFile> in(String folder) throws IOException {
        try (Stream<Path> files = Files.list(of(folder).path())) {
            return files.sorted().map(ReleasedFile::new).toList().stream();
        }
    }

    /** A file in this one, which must be a folder. */
    ReleasedFile resolve(String name) {
        return new ReleasedFile(path.resolve(name));
    }

    String text() throws IOException {
        return Files.readString(path);
    }

    List<String> lines() throws IOException {
        return Files.readAllLines(path);
    }

    /** The cells below a heading of a table with tabs, by the first cell of their line, without empty ones. */
    Map<String, String> column(String heading) throws IOException {
        List<String> lines = lines();
        int column = List.of(lines.get(0).split("\t")).indexOf(heading);
        Map<String, String> cells = new LinkedHashMap<>();
        lines.stream()
                .skip(1)
                .map(line -> line.split("\t"))
                .filter(line -> column < line.length && !line[column].isEmpty())
                .forEach(line -> cells.put(line[0], line[column]));
        return cells;
    }

    JsonNode json() throws IOException {
        return JSON.readTree(text());
    }

    /** The configuration in a connector's file {@code {"name": ..., "config": {...}}}. */
    Map<String, String> config() throws IOException {
        return JSON.convertValue(json().path("config"), new TypeReference<LinkedHashMap<String, String>>() {});
    }

    @Override
    public String toString() {
        return path.getFileName().toString();
    }
}
