package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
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
 * Changes documents that don't fit their index as they are. This happens just before they are sent, because the task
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

    private record Target(String index, Schema schema) {}

    /** The documents of one request, for which each schema is compared with its index only once. */
    public final class Request {
        private final Map<Target, Optional<UnaryOperator<Object>>> byTarget = new HashMap<>();
        private JsonLineBuffer line;

        private Request() {}

        /**
         * The operation to send.
         *
         * @throws io.effectivelyonce.sink.RecordException if a data stream would get the timestamp of a dead letter
         *     queue
         */
        public BulkOperation adapt(BulkOperation operation, SinkRecord record) {
            BulkOperation fitting = operation
                    .struct()
                    .map(struct -> withFittingFields(operation, struct))
                    .orElse(operation);
            if (!indices.mayBeDataStream(operation.key().index())) {
                return fitting;
            }
            boolean restamped = redrives && DeadLetterConverter.isRestamped(record);
            return timestamp.addTo(fitting, restamped ? DeadLetterConverter.original(record) : record);
        }

        private BulkOperation withFittingFields(BulkOperation operation, Struct struct) {
            Optional<UnaryOperator<Object>> rule =
                    byTarget.computeIfAbsent(new Target(operation.key().index(), struct.schema()), this::rule);
            if (rule.isEmpty() || !(rule.get().apply(struct) instanceof SchemaAndValue changed)) {
                return operation;
            }
            line = Objects.requireNonNullElseGet(line, JsonLineBuffer::new).begin();
            DocumentSerializer.write(changed.schema(), changed.value(), format, line);
            line.endLine();
            return operation.withDocument(line.end());
        }

        private Optional<UnaryOperator<Object>> rule(Target target) {
            return rules.computeIfAbsent(target.index(), index -> new FieldRules(index, format.numericDates()))
                    .of(target.schema(), indices.mapping(target.index()));
        }
    }
}
