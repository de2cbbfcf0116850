package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.json.JsonLineBuffer;
import io.effectivelyonce.sink.json.ValueFormat;
import io.effectivelyonce.sink.redrive.DeadLetterConverter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Adapts documents that don't fit their index's mapping. This happens just before they are sent, because the task
 * thread, which encodes them, doesn't wait for the server. Thread-safe.
 */
public final class DocumentAdapter {
    private final IndexRegistry indices;
    private final ValueFormat format;
    private final TimestampField timestamp;
    private final boolean redrives;
    private final Map<String, FieldRules> rules = new ConcurrentHashMap<>();

    public DocumentAdapter(ElasticsearchSinkConfig config, IndexRegistry indices) {
        this.indices = indices;
        this.format = config.valueFormat();
        this.timestamp = new TimestampField(config.timestampFields());
        this.redrives = config.redrives();
    }

    /** Begins a request to indices that are ready. */
    public Request newRequest() {
        return new Request();
    }

    private record SchemaInIndex(String index, Schema schema) {}

    /** The documents of one request, for which each schema is compared with its index only once. */
    public final class Request {
        /**
         * The rule that fits a struct to its index; empty if all its values fit as they are. A rule returns a
         * {@link SchemaAndValue} to write instead, or the struct itself if it needs no conversion.
         */
        private final Map<SchemaInIndex, Optional<UnaryOperator<Object>>> rulesOfRequest = new HashMap<>();

        private JsonLineBuffer line;

        private Request() {}

        /**
         * The operation to send.
         *
         * @throws RecordException if the operation has a {@link #fault}, if a date field would misread its number, or
         *     if a data stream would get the timestamp of a dead letter queue
         */
        public BulkOperation adapt(BulkOperation operation, SinkRecord record) {
            BulkOperation fitting = withFittingFields(operation);
            if (!indices.mayBeDataStream(operation.key().index())) {
                return fitting;
            }
            boolean restamped = redrives && DeadLetterConverter.isRestamped(record);
            return timestamp.addTo(fitting, restamped ? DeadLetterConverter.original(record) : record);
        }

        /**
         * Returns the error for NaN or infinity outside a text field. The server must not decide that, because it would
         * index NaN as 0 in an {@code integer} field, and map a new field as text.
         */
        public Optional<RecordException> fault(BulkOperation operation) {
            try {
                if (operation.needsTextField()) {
                    withFittingFields(operation);
                }
                return Optional.empty();
            } catch (RecordException e) {
                return Optional.of(e);
            }
        }

        /**
         * Whether the most recently read mapping produces a valid document for the operation that differs from the one
         * in this request.
         */
        public boolean isOutdatedFor(BulkOperation operation) {
            Request current = new Request();
            return current.fault(operation).isEmpty()
                    && (fault(operation).isPresent()
                            || !withFittingFields(operation)
                                    .document()
                                    .equals(current.withFittingFields(operation).document()));
        }

        private BulkOperation withFittingFields(BulkOperation operation) {
            if (operation.struct().isEmpty()) {
                return operation;
            }
            Struct struct = operation.struct().get();
            Optional<UnaryOperator<Object>> rule = rulesOfRequest.computeIfAbsent(
                    new SchemaInIndex(operation.key().index(), struct.schema()), this::rule);
            Object fitted = rule.isEmpty() ? struct : rule.get().apply(struct);
            if (!(fitted instanceof SchemaAndValue) && !operation.needsTextField()) {
                return operation;
            }
            SchemaAndValue changed = FieldRules.withSchema(struct.schema(), fitted);
            line = Objects.requireNonNullElseGet(line, JsonLineBuffer::new).begin();
            DocumentSerializer.write(changed.schema(), changed.value(), format, line);
            line.endLine();
            return operation.withDocument(line.end());
        }

        private Optional<UnaryOperator<Object>> rule(SchemaInIndex key) {
            return rules.computeIfAbsent(
                            key.index(),
                            index -> new FieldRules(index, format.numericDates(), () -> indices.hasPipeline(index)))
                    .of(key.schema(), indices.mapping(key.index()));
        }
    }
}
