package io.effectivelyonce.elasticsearch.document;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.io.SerializedString;
import io.effectivelyonce.core.config.ChoiceValidator;
import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.sink.json.JsonLineBuffer;
import io.effectivelyonce.sink.json.ValueFormat;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.Struct;

/**
 * Writes operations in the format of the bulk API: an action line, then a line with the document unless it is a delete.
 * Not thread-safe.
 */
final class BulkOperationSerializer {
    private static final SerializableString VERSION = new SerializedString(",\"version\":");

    private final SerializableString versionType;
    private final boolean creates;
    private final Optional<String> pipeline;
    private final ValueFormat format;
    private final Optional<byte[]> softDeleted;
    private final JsonLineBuffer lines = new JsonLineBuffer();
    private final ActionPrefix writePrefix;
    private final ActionPrefix deletePrefix = new ActionPrefix("delete");

    /**
     * @param pipeline the ingest pipeline for documents; soft deletes don't go through it
     * @param format how the values of documents are written
     * @param softDeleteField the field that marks a document as deleted; empty if deletes remove the document
     */
    BulkOperationSerializer(
            VersionType versionType, Optional<String> pipeline, ValueFormat format, Optional<String> softDeleteField) {
        this.versionType = new SerializedString(",\"version_type\":\"" + ChoiceValidator.word(versionType) + "\"");
        this.creates = versionType == VersionType.INTERNAL;
        this.writePrefix = new ActionPrefix(creates ? "create" : "index");
        this.pipeline = pipeline;
        this.format = format;
        this.softDeleted = softDeleteField.map(this::softDeletedDocument);
    }

    /** The beginning of an action line, up to the ID. It is encoded again only when the index changes. */
    private static final class ActionPrefix {
        private final String action;
        private String index = "";
        private SerializableString text;

        ActionPrefix(String action) {
            this.action = action;
        }

        SerializableString of(String index) {
            if (text == null || !this.index.equals(index)) {
                this.index = index;
                text = new SerializedString("{\"" + action + "\":{\"_index\":\""
                        + new String(JsonStringEncoder.getInstance().quoteAsString(index)) + "\",\"_id\":");
            }
            return text;
        }
    }

    private byte[] softDeletedDocument(String field) {
        JsonLineBuffer line = new JsonLineBuffer().begin();
        DocumentSerializer.write(null, Map.of(field, true), format, line);
        line.endLine();
        return line.end();
    }

    BulkOperation index(DocumentKey key, long version, Schema schema, Object value) {
        writeAction(writePrefix, key, version, pipeline);
        if (value instanceof Struct struct) {
            boolean needsTextField = DocumentSerializer.writeDraft(schema, struct, format, lines);
            lines.endLine();
            return BulkOperation.index(key, version, lines.end(), struct, needsTextField);
        }
        DocumentSerializer.write(schema, value, format, lines);
        lines.endLine();
        return BulkOperation.index(key, version, lines.end());
    }

    BulkOperation delete(DocumentKey key, long version) {
        if (softDeleted.isEmpty()) {
            writeAction(deletePrefix, key, version, Optional.empty());
            return BulkOperation.delete(key, version, lines.end());
        }
        writeAction(writePrefix, key, version, Optional.empty());
        lines.append(softDeleted.get());
        return BulkOperation.softDelete(key, version, lines.end());
    }

    private void writeAction(ActionPrefix action, DocumentKey key, long version, Optional<String> pipeline) {
        JsonGenerator json = lines.begin().json();
        try {
            json.writeRaw(action.of(key.index()));
            json.writeString(key.id());
            if (!creates) {
                json.writeRaw(VERSION);
                json.writeNumber(version);
                json.writeRaw(versionType);
            }
            if (key.routing().isPresent()) {
                json.writeRaw(",\"routing\":");
                json.writeString(key.routing().get());
            }
            if (pipeline.isPresent()) {
                json.writeRaw(",\"pipeline\":");
                json.writeString(pipeline.get());
            }
            json.writeRaw("}}\n");
        } catch (IOException e) {
            throw JsonLineBuffer.unexpected(e);
        }
    }
}
