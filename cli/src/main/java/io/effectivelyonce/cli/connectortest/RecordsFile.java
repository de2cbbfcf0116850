package io.effectivelyonce.cli.connectortest;

import static io.effectivelyonce.cli.connectortest.RecordLine.require;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connectortest.RecordLine.InvalidLineException;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads a JSON Lines file of records as a whole, so that a bad line is refused before anything is written. */
final class RecordsFile {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /** Java decodes bytes that are not UTF-8 to this character. A record can still contain it as a JSON escape. */
    private static final String UNDECODABLE = "\uFFFD";

    private final Path file;
    private final Sink sink;
    private final long now = System.currentTimeMillis();
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();

    RecordsFile(Path file, Sink sink) {
        this.file = file;
        this.sink = sink;
    }

    /** Returns the records in the order of their lines. Each partition's offsets count up from 0. */
    List<TestRecord> read() {
        Map<Integer, RecordLine> lines = parseLines();
        if (lines.isEmpty()) {
            throw CommandException.usage(file + " has no records; write one JSON object on each line");
        }
        Map<Integer, ConsumerRecord<byte[], byte[]>> first = new HashMap<>();
        lines.forEach((number, line) -> first.put(number, atNextOffset(line)));
        List<TestRecord> records = new ArrayList<>();
        lines.forEach((number, line) ->
                records.add(new TestRecord(number, first.get(number), atNextOffset(line), line.expected)));
        return records;
    }

    /** Returns the lines that aren't blank, by line number. */
    private Map<Integer, RecordLine> parseLines() {
        List<String> texts = new String(ConfigFiles.bytes(file), UTF_8)
                .replaceFirst("^" + BYTE_ORDER_MARK, "")
                .lines()
                .toList();
        Map<Integer, RecordLine> lines = new LinkedHashMap<>();
        for (int number = 1; number <= texts.size(); number++) {
            String name = file + ", line " + number;
            try {
                String text = texts.get(number - 1);
                require(!text.contains(UNDECODABLE), "it is not UTF-8; save the file in that encoding");
                if (!text.isBlank()) {
                    RecordLine line = RecordLine.parse(text);
                    requireSubscribedTopic(line);
                    sink.records().requireFormatOfTopic("the value in " + name, line.value);
                    lines.put(number, line);
                }
            } catch (InvalidLineException e) {
                throw CommandException.usage(name + " is refused, and nothing was written: " + e.getMessage());
            }
        }
        return lines;
    }

    private void requireSubscribedTopic(RecordLine line) {
        String pattern = sink.option("topics.regex");
        List<String> named = pattern.isEmpty() ? sink.topics() : List.of();
        String subscription = pattern.isEmpty() ? "the topics " + named : "the topics that match " + pattern;
        require(
                line.topic.isPresent() || named.size() == 1,
                "it has no field topic, and the connector reads " + subscription);
        Predicate<String> isRead = pattern.isEmpty() ? named::contains : topic -> topic.matches(pattern);
        require(
                line.topic.stream().allMatch(isRead),
                "its topic is not one of the connector's, which reads " + subscription);
    }

    private ConsumerRecord<byte[], byte[]> atNextOffset(RecordLine line) {
        TopicPartition partition =
                new TopicPartition(line.topic.orElseGet(() -> sink.topics().get(0)), line.partition);
        long offset = nextOffsets.merge(partition, 1L, Long::sum) - 1;
        return new RecordPosition(partition, offset)
                .record(line.timestamp.orElse(now), line.key, line.value, line.headers);
    }
}
