package io.effectivelyonce.cli.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.cli.connect.ConfigFiles;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.ReportRow;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventContent;
import io.effectivelyonce.sink.event.Fingerprint;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sink.json.ConnectJsonWriter;
import io.effectivelyonce.sink.json.UnavailableValue;
import io.effectivelyonce.sink.json.ValueFormat;
import io.effectivelyonce.sink.task.DetachedTask;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Decodes Kafka records as a connector does, and calls the sink's own code to determine what each record writes and
 * what the target shows of it.
 */
public final class RecordInspector {

    /** The reason for which a record is unreadable begins with this text if its key can't be converted. */
    public static final String KEY_STAGE = "key.converter";

    private static final int BATCH = 2_000;
    private static final long BATCH_BYTES = Runtime.getRuntime().maxMemory() / 128;
    private static final EventContent NO_CONTENT = new EventContent(0, 0);
    private static final ValueFormat PRINTED =
            new ValueFormat(/* compactMaps= */ true, /* numericDates= */ false, UnavailableValue.NONE);

    /**
     * The result of decoding one record.
     *
     * @param record empty if a transform drops the record, or if there is a failure
     */
    private record Decoded(
            ConsumerRecord<byte[], byte[]> raw,
            Optional<SinkRecord> record,
            Optional<String> id,
            Optional<Failure> failure) {}

    /** Why a converter or a transform fails on a record, and what the target shows of that record. */
    private record Failure(String message, Evidence evidence) {}

    private record KeyName(String topic, long fingerprint) {}

    private final RecordDecoder decoder;
    private final SinkInspector<?> inspector;

    /** The fields of the first key that {@link #hasKey} has found for each topic and text. */
    private final Map<List<String>, Map<String, String>> matchedKeys = new HashMap<>();

    RecordInspector(RecordDecoder decoder, SinkInspector<?> inspector) {
        this.decoder = decoder;
        this.inspector = inspector;
    }

    /**
     * Returns the record as the sink's task would get it, or empty if a transform drops it.
     *
     * @throws RecordException if a converter or a transform fails
     */
    public Optional<SinkRecord> decode(ConsumerRecord<byte[], byte[]> raw) {
        return decoder.decode(raw);
    }

    /**
     * Decodes a record, passes it to the task and waits for its outcome. A record that can't be decoded is rejected.
     */
    public DetachedTask.Result write(DetachedTask task, ConsumerRecord<byte[], byte[]> raw, Duration timeout) {
        try {
            return decode(raw)
                    .map(record -> task.write(record, timeout))
                    .orElse(new DetachedTask.Result(Outcome.FILTERED, ""));
        } catch (RecordException e) {
            return new DetachedTask.Result(Outcome.REJECTED, e.getMessage());
        }
    }

    /** Returns whether the sink needs the timestamp of a dead letter's record, which the DLQ may have replaced. */
    public boolean refusesTimestampOf(ConsumerRecord<byte[], byte[]> raw) {
        return RecordPosition.isRestamped(raw)
                && RecordDecoder.unlessInvalid(() -> decoder.decode(raw))
                        .filter(inspector::refusesTimestampOf)
                        .isPresent();
    }

    /**
     * Returns the decoded record, without its value if that can't be decoded. The result identifies the event, and must
     * not be written.
     */
    public Optional<SinkRecord> readablePart(ConsumerRecord<byte[], byte[]> raw) {
        return RecordDecoder.unlessInvalid(() -> decoder.decode(raw)).or(() -> decoder.withoutValue(raw));
    }

    /** Returns the record's event ID. The value is decoded only if the key and the headers don't give the ID. */
    public Optional<String> id(ConsumerRecord<byte[], byte[]> raw) {
        return inspector.readsIds()
                ? decoder.withoutValue(raw)
                        .flatMap(inspector::eventId)
                        .or(() -> readablePart(raw).flatMap(inspector::eventId))
                : Optional.empty();
    }

    /** Returns the converted key as text. For a struct or a map, that is its values separated by commas. */
    public Optional<String> key(ConsumerRecord<byte[], byte[]> raw) {
        return convertedKey(raw).map(KeyFields::text);
    }

    /**
     * Returns names for the record's key, of which two records share one if they have the same key: for its bytes, its
     * converted value, and its value after the transforms. A record without a key has none.
     */
    public Set<Object> keyNames(ConsumerRecord<byte[], byte[]> raw) {
        Optional<Object> transformed =
                decoder.withoutValue(raw).or(() -> readablePart(raw)).map(SinkRecord::key);
        return Stream.of(Optional.<Object>ofNullable(raw.key()), convertedKey(raw), transformed)
                .flatMap(Optional::stream)
                .map(key -> new KeyName(raw.topic(), Fingerprint.of(key)))
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the key that the record would hold. Of a record whose value is unreadable, the rest is used. */
    public Optional<HeldKey> heldKey(ConsumerRecord<byte[], byte[]> raw) {
        return readablePart(raw).flatMap(HeldKey::of);
    }

    /** Returns the texts of the key's fields by their names, or none if the key has no fields or can't be read. */
    public Map<String, String> keyFields(ConsumerRecord<byte[], byte[]> raw) {
        return convertedKey(raw).map(KeyFields::byName).orElse(Map.of());
    }

    private Optional<Object> convertedKey(ConsumerRecord<byte[], byte[]> raw) {
        return RecordDecoder.unlessInvalid(
                        () -> Optional.ofNullable(decoder.key(raw).value()))
                .map(key -> KeyFields.inWrittenOrder(key, raw.key()));
    }

    /**
     * Returns whether the record's {@link #key} is one of the strings that the operator has typed. Rejects a string
     * that matches two different keys of a topic, as when producers order the fields differently, or a value has a
     * comma.
     */
    boolean hasKey(ConsumerRecord<byte[], byte[]> raw, Set<String> typed) {
        Optional<String> text = key(raw).filter(typed::contains);
        if (text.isEmpty()) {
            return false;
        }
        Map<String, String> fields = keyFields(raw);
        if (fields.size() > 1
                && !fields.equals(matchedKeys.computeIfAbsent(List.of(raw.topic(), text.get()), first -> fields))) {
            throw CommandException.usage(
                    "one --key matches different keys of " + raw.topic() + ", such as that of " + RecordPosition.of(raw)
                            + "; specify the whole key as the producer has written it, or use --record");
        }
        return true;
    }

    /** Adds the record's key and value as the producer has written them. */
    public ReportRow addValues(ReportRow row, ConsumerRecord<byte[], byte[]> raw) {
        return row.below("key", printedKey(raw)).below("value", printedValue(raw));
    }

    public String printedKey(ConsumerRecord<byte[], byte[]> raw) {
        return printed(KEY_STAGE, raw.key(), () -> decoder.key(raw));
    }

    public String printedValue(ConsumerRecord<byte[], byte[]> raw) {
        return printed(RecordDecoder.VALUE, raw.value(), () -> decoder.value(raw));
    }

    /** A binary format such as Avro is printed as JSON. If its converter fails, only the bytes are left to print. */
    private String printed(String converter, byte[] bytes, Supplier<SchemaAndValue> converting) {
        if (bytes == null || decoder.readsText(converter)) {
            return Texts.of(bytes);
        }
        try {
            SchemaAndValue read = converting.get();
            return read.value() instanceof String text
                    ? text
                    : ConnectJsonWriter.text(read.schema(), read.value(), PRINTED, PRINTED::form);
        } catch (RecordException e) {
            return Texts.of(bytes);
        }
    }

    /** Returns what the target shows of each record, in the order of the records. */
    public List<InspectedRecord> lookUp(List<ConsumerRecord<byte[], byte[]>> records) {
        List<InspectedRecord> events = new ArrayList<>();
        while (events.size() < records.size()) {
            List<Decoded> batch = decodeBatch(records.subList(events.size(), records.size()));
            List<SinkRecord> reachingSink =
                    batch.stream().flatMap(each -> each.record().stream()).toList();
            // The result has one element for each record that reaches the sink, in their order.
            Iterator<Evidence> found = inspector.lookUp(reachingSink).iterator();
            for (Decoded each : batch) {
                events.add(each.record().isPresent() ? withEvidence(each, found.next()) : withoutRecord(each));
            }
        }
        return events;
    }

    /** Decodes the first of the records. A decoded record takes several times the memory of its bytes. */
    private List<Decoded> decodeBatch(List<ConsumerRecord<byte[], byte[]>> records) {
        List<Decoded> batch = new ArrayList<>();
        long bytes = 0;
        while (batch.size() < Math.min(records.size(), BATCH) && bytes < BATCH_BYTES) {
            ConsumerRecord<byte[], byte[]> next = records.get(batch.size());
            bytes += next.value() == null ? 0 : next.value().length;
            batch.add(tryDecode(next));
        }
        return batch;
    }

    /** Returns what the sink's table of claims or deliveries has for an event ID. */
    public Optional<Evidence> stored(String id) {
        return inspector
                .table()
                .flatMap(table -> table.find(List.of(id)).values().stream().findAny());
    }

    /** Reads a record's value from a file, which must be UTF-8 if the connector's converter reads that. */
    public byte[] valueIn(Path file) {
        return decoder.readsUtf8() ? ConfigFiles.text(file).getBytes(UTF_8) : ConfigFiles.bytes(file);
    }

    /**
     * Refuses a JSON value for a connector with a binary converter such as Avro's, which could misread the bytes as
     * another value. A converter for JSON Schema can't misread JSON, so the value is refused only if that converter
     * fails.
     *
     * @param mayFail whether the user expects the record to be rejected
     */
    public void requireFormatOfTopic(String name, ConsumerRecord<byte[], byte[]> raw, boolean mayFail) {
        if (decoder.readsText(RecordDecoder.VALUE) || raw.value() == null || !isJson(raw.value())) {
            return;
        }
        String mismatch =
                name + " is JSON, but the connector reads values with " + decoder.converterName(RecordDecoder.VALUE);
        if (!decoder.readsJsonSchema()) {
            throw CommandException.refused(mismatch + "; supply the bytes that a producer would write");
        }
        if (!mayFail) {
            try {
                decoder.value(raw);
            } catch (RecordException e) {
                throw CommandException.refused(mismatch + ", and " + e.getMessage()
                        + "; supply the bytes that a producer would write, which must fit the schema and may"
                        + " begin with its ID");
            }
        }
    }

    private static boolean isJson(byte[] value) {
        try {
            return new ObjectMapper().readTree(value).isContainerNode();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the form in which the sink stores an ID that the operator has typed. */
    public String storedId(String typed) {
        return inspector.storedId(typed);
    }

    /** Returns the rows, documents or resources that a record writes, or empty if it is filtered or invalid. */
    public Optional<WriteSet> writeSet(ConsumerRecord<byte[], byte[]> raw) {
        return RecordDecoder.unlessInvalid(() -> decoder.decode(raw)).flatMap(inspector::writeSet);
    }

    /** Returns what a valid record writes under a version from its producer. */
    public Optional<VersionedWrite> versionedWrite(ConsumerRecord<byte[], byte[]> raw) {
        return RecordDecoder.unlessInvalid(() -> decoder.decode(raw)).flatMap(inspector::versionedWrite);
    }

    /**
     * Explains why the sink took a producer's retry for a new event. The retry differs from the record only in its
     * offset.
     */
    public UnrecognisedRetry explainRetry(ConsumerRecord<byte[], byte[]> record, ConsumerRecord<byte[], byte[]> retry) {
        if (!id(record).equals(id(retry))) {
            return new UnrecognisedRetry(
                    "the event ID comes from the offset, or a transform makes a new one each time; set event.id.from to"
                            + " an ID that the producer assigns to each event, such as header.id",
                    /* withSameKey= */ false);
        }
        Optional<WriteSet> first = writeSet(record);
        Optional<WriteSet> second = writeSet(retry);
        if (!first.map(WriteSet::touches).equals(second.map(WriteSet::touches))) {
            return new UnrecognisedRetry(
                    "the key of its row or document comes from the offset, or is new each time; take the key from the record",
                    /* withSameKey= */ false);
        }
        Evidence evidence = lookUp(List.of(retry)).get(0).evidence();
        // REPEATABLE means that the target keeps no ID of the record. Only an idempotency key has an end of protection.
        if (evidence.finding() == Finding.REPEATABLE
                && evidence.protectedUntil().isPresent()) {
            return new UnrecognisedRetry(
                    "the request was sent again with the same idempotency key, because there is no delivery.table; only"
                            + " the service prevents a duplicate side effect",
                    /* withSameKey= */ true);
        }
        boolean versionIsOffset = evidence.finding() == Finding.REPEATABLE
                || !first.map(WriteSet::version).equals(second.map(WriteSet::version));
        return new UnrecognisedRetry(
                versionIsOffset
                        ? "the version comes from the offset, so a late retry replaces newer data; set version.from to"
                                + " a version that the producer assigns to each event"
                        : evidence.reason(),
                /* withSameKey= */ false);
    }

    private Decoded tryDecode(ConsumerRecord<byte[], byte[]> raw) {
        try {
            Optional<SinkRecord> record = decoder.decode(raw);
            return new Decoded(raw, record, record.flatMap(inspector::eventId), Optional.empty());
        } catch (RecordException e) {
            // The ID of such a record may still be readable, and stored.
            Optional<String> id = id(raw);
            Evidence evidence = id.flatMap(this::stored).orElseGet(() -> new Evidence(Finding.INVALID, e.getMessage()));
            return new Decoded(raw, Optional.empty(), id, Optional.of(new Failure(e.getMessage(), evidence)));
        }
    }

    private InspectedRecord withEvidence(Decoded decoded, Evidence evidence) {
        SinkRecord record = decoded.record().orElseThrow();
        EventContent content = inspector.content(record);
        boolean filtered = decoded.id().isPresent() && inspector.filters(record);
        return new InspectedRecord(decoded.raw(), decoded.id(), evidence, Optional.empty(), content, filtered);
    }

    /** Describes a record that can't be decoded, or that a transform drops. */
    private static InspectedRecord withoutRecord(Decoded decoded) {
        Optional<Failure> failure = decoded.failure();
        return new InspectedRecord(
                decoded.raw(),
                decoded.id(),
                failure.isPresent() ? failure.get().evidence() : new Evidence(Finding.FILTERED, "a transform drops it"),
                failure.map(Failure::message),
                failure.isPresent() ? InspectedRecord.writtenContent(decoded.raw()) : NO_CONTENT,
                /* filtered= */ false);
    }
}
