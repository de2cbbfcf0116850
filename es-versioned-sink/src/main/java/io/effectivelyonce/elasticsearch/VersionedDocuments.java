package io.effectivelyonce.elasticsearch;

import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.config.VersionType;
import io.effectivelyonce.elasticsearch.document.BulkOperation;
import io.effectivelyonce.elasticsearch.document.DocumentKey;
import io.effectivelyonce.sink.event.Fingerprint;
import io.effectivelyonce.sink.event.MetadataFields;
import io.effectivelyonce.sink.event.VersionedWrite;
import io.effectivelyonce.sink.filter.TypeCondition;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/** Determines the document that a record writes with a producer-assigned version. */
final class VersionedDocuments {
    private final boolean hasVersions;
    private final boolean dropsEqualVersions;
    private final Optional<TypeCondition> deleteWhen;
    private final MetadataFields metadata;

    VersionedDocuments(ElasticsearchSinkConfig config, MetadataFields metadata) {
        this.metadata = metadata;
        this.hasVersions = !config.target().writesOnce() && !config.hasOffsetsAsVersions();
        this.dropsEqualVersions = config.versionType() == VersionType.EXTERNAL;
        this.deleteWhen = config.deleteWhen();
    }

    Optional<VersionedWrite> writeOf(SinkRecord record, BulkOperation operation) {
        if (!hasVersions) {
            return Optional.empty();
        }
        DocumentKey key = operation.key();
        long document =
                Fingerprint.of(List.of(key.index(), key.id(), key.routing().orElse("")));
        return Optional.of(
                new VersionedWrite(document, operation.version(), operation.deletes(), () -> contents(record)));
    }

    /** Returns the write only if the server would drop it for an equal version. */
    Optional<VersionedWrite> strictWriteOf(SinkRecord record, BulkOperation operation) {
        return dropsEqualVersions ? writeOf(record, operation) : Optional.empty();
    }

    /** A delete event writes the same as its tombstone, whatever its value is. */
    private long contents(SinkRecord record) {
        return Fingerprint.of(deletes(record) ? null : metadata.removedFrom(record.value()));
    }

    /** Returns whether a record that isn't filtered deletes its document, be it hard or softly. */
    boolean deletes(SinkRecord record) {
        return record.value() == null
                || deleteWhen
                        .flatMap(when -> when.typeOf(record).filter(when.in()::contains))
                        .isPresent();
    }
}
