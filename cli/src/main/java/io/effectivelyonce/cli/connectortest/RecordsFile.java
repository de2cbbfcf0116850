package io.effectivelyonce.cli.connectortest;

import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.connectortest.RecordLine.InvalidLineException;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Parses a whole JSON Lines file of records up front, so that an invalid line is rejected before anything is written.
 */
final class RecordsFile {
    private final Path file;
    private final Sink sink;
    private final long now = System.currentTimeMillis();
    private final Map<TopicPartition, Long> nextOffsets = new HashMap<>();

    private RecordsFile(Path file, Sink sink) {
        this.file = file;
        this.sink = sink;
    }

    /** Returns the records in the order of their lines. Each partition's offsets count up from 0. */
    static List<TestRecord> read(Path file, Sink sink) {
        return new RecordsFile(file, sink).read();
    }

    private List<TestRecord> read() {
        Map<Integer, RecordLine> lines = parseLines();
        if (lines.isEmpty()) {
            throw CommandException.usage(file + " has no records; write one JSON object on each line");
        }
        // All first deliveries get their offsets before any retry does.
        Map<Integer, ConsumerRecord<byte[], byte[]>> first = new HashMap<>();
        lines.forEach((number, line) -> first.put(number, atNextOffset(line)));
        List<TestRecord> records = new ArrayList<>();
        lines.forEach((number, line) ->
                records.add(new TestRecord(number, first.get(number), atNextOffset(line), line.expected)));
        return records;
    }

    /** Returns the lines that aren't blank, by line number. */
    private Map<Integer, RecordLine> parseLines() {
        List<String> texts = ConfigFiles.text(file).lines().toList();
        Map<Integer, RecordLine> lines = new LinkedHashMap<>();
        for (int number = 1; number <= texts.size(); number++) {
            String name = file + ", line " + number;
            try {
                String text = texts.get(number - 1);
                if (!text.isBlank()) {
                    RecordLine line = RecordLine.parse(text);
                    requireSubscribedTopic(line);
                    sink.records()
                            .requireFormatOfTopic(
                                    "the value in " + name,
                                    atOffset(line, 0),
                                    line.expected.equals(Optional.of(Outcome.REJECTED)));
                    lines.put(number, line);
                }
            } catch (InvalidLineException e) {
                throw CommandException.usage(name + " is invalid, and nothing was written: " + e.getMessage());
            }
        }
        return lines;
    }

    private void requireSubscribedTopic(RecordLine line) {
        String pattern = sink.option("topics.regex");
        List<String> named = pattern.isEmpty() ? sink.topics() : List.of();
        String subscription = pattern.isEmpty() ? "the topics " + named : "the topics that match " + pattern;
        if (line.topic.isEmpty() && named.size() != 1) {
            throw new InvalidLineException("it has no field topic, and the connector reads " + subscription);
        }
        if (line.topic
                .filter(topic -> !named.contains(topic)
                        && (pattern.isEmpty()
                                || !sink.topicPattern().matcher(topic).matches()))
                .isPresent()) {
            throw new InvalidLineException("its topic is not one of the connector's, which reads " + subscription);
        }
    }

    private ConsumerRecord<byte[], byte[]> atNextOffset(RecordLine line) {
        return atOffset(line, nextOffsets.merge(partitionOf(line), 1L, Long::sum) - 1);
    }

    private TopicPartition partitionOf(RecordLine line) {
        return new TopicPartition(line.topic.orElseGet(() -> sink.topics().get(0)), line.partition);
    }

    private ConsumerRecord<byte[], byte[]> atOffset(RecordLine line, long offset) {
        return new RecordPosition(partitionOf(line), offset)
                .record(line.timestamp.orElse(now), line.key, line.value, line.headers);
    }
}
