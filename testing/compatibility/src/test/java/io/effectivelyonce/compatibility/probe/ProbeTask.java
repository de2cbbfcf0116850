package io.effectivelyonce.compatibility.probe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.source.SourceTaskContext;

/**
 * Returns the batches of the option {@code batches}, such as {@code a,b;c}, with a record for the topic of each word.
 * It appends a line for each call to the file of the option {@code calls}.
 */
public final class ProbeTask extends SourceTask {
    private Path calls;
    private Iterator<String> batches;
    private volatile Thread pollingThread;

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void start(Map<String, String> config) {
        calls = Path.of(config.get("calls"));
        batches = List.of(config.get("batches").split(";", -1)).iterator();
        pollingThread = Thread.currentThread();
        if (Stream.of(SourceTaskContext.class.getMethods())
                .anyMatch(method -> method.getName().equals("pluginMetrics"))) {
            note("has pluginMetrics");
        }
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
        pollingThread = Thread.currentThread();
        note("poll");
        if (!batches.hasNext()) {
            TimeUnit.MILLISECONDS.sleep(100);
            return null;
        }
        return Stream.of(batches.next().split(",", -1)).map(this::record).toList();
    }

    private SourceRecord record(String topic) {
        return new SourceRecord(Map.of("p", 1), Map.of("after", topic), topic, Schema.STRING_SCHEMA, topic) {
            @Override
            public Map<String, ?> sourceOffset() {
                note("offset " + topic);
                return super.sourceOffset();
            }
        };
    }

    @Override
    public void commitRecord(SourceRecord record, RecordMetadata metadata) {
        note((metadata == null ? "dropped " : "sent ") + record.topic());
    }

    @Override
    public void commit() {
        note("commit");
    }

    @Override
    public void stop() {
        note("stop");
    }

    private synchronized void note(String call) {
        String line = call + (Thread.currentThread().equals(pollingThread) ? "" : " on another thread") + "\n";
        try {
            Files.writeString(calls, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
