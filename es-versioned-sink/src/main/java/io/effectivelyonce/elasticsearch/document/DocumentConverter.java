package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.core.memory.SizeEstimator;
import io.effectivelyonce.elasticsearch.config.DocumentOptions;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig;
import io.effectivelyonce.elasticsearch.config.ElasticsearchSinkConfig.NullValues;
import io.effectivelyonce.elasticsearch.config.IndexNames;
import io.effectivelyonce.elasticsearch.index.FirstRanges;
import io.effectivelyonce.elasticsearch.index.IndexRegistry;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.VersionExtractor;
import io.effectivelyonce.sink.filter.TypeMatcher;
import io.effectivelyonce.sink.selector.DefaultedRecord;
import io.effectivelyonce.sink.selector.DeleteTargetCheck;
import io.effectivelyonce.sink.selector.IdText;
import io.effectivelyonce.sink.selector.LostBytes;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.selector.Selector;
import io.effectivelyonce.sink.truncate.Truncates;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts a record to an operation with an index, ID and version, which writes or deletes a document. Rejects a record
 * that would make the server reject the whole bulk request.
 */
public final class DocumentConverter implements RecordConverter<BulkOperation> {
    /** The memory of an operation without its document, including its key and its entries in the queue. */
    private static final int OVERHEAD = 400;

    /** With the version that the server assigns to a created document, each later record for its ID is a duplicate. */
    private static final long VERSION_OF_CREATED = 1;

    private static final Logger LOG = LoggerFactory.getLogger(DocumentConverter.class);

    private final IndexNames index;
    private final DocumentIdExtractor id;
    private final ToLongFunction<SinkRecord> version;
    private final NullValues onNull;
    private final Optional<Truncates> truncates;
    private final Optional<TypeMatcher> deletions;
    private final Optional<Selector> routingFrom;
    private final BulkOperationSerializer writer;
    private final DeleteTargetCheck deleteTargets;
    private final Map<String, List<Selector>> identifyingSelectors;
    private final boolean deletesWinTies;
    private final boolean comparesOffsets;
    private final Optional<OffsetSource> source;

    private final Optional<FirstRanges> firstRanges;
    private boolean warned;

    public DocumentConverter(ElasticsearchSinkConfig config, IndexRegistry indices) {
        this.index = config.index();
        this.id = config.ignoresKey() ? DocumentIdExtractor.ofPosition() : DocumentIdExtractor.from(config.idFrom());
        this.version = config.target().writesOnce()
                ? record -> VERSION_OF_CREATED
                : new VersionExtractor(config.versionFrom(), config.onMissingVersion(), config.acceptsShadowedFields())
                        ::of;
        this.onNull = config.onNull();
        this.truncates = config.truncates();
        this.deletions = config.deleteWhen().map(when -> new TypeMatcher(DocumentOptions.DELETE_WHEN_IN, when));
        this.routingFrom = config.routingFrom();

        this.writer = new BulkOperationSerializer(
                config.versionType(), config.pipeline(), config.valueFormat(), config.softDeleteField());
        this.deleteTargets = config.deleteTargets();
        this.identifyingSelectors = config.identifyingSelectors();
        this.deletesWinTies = config.deletesWinTies();
        this.comparesOffsets = config.comparesOffsets();
        this.source =
                comparesOffsets && config.topics().size() != 1 ? Optional.of(new OffsetSource()) : Optional.empty();
        this.firstRanges = config.dependsOnOffsets() ? Optional.of(indices.firstRanges()) : Optional.empty();
    }

    @Override
    public Conversion<BulkOperation> convert(SinkRecord record) {
        firstRanges.ifPresent(offsets -> offsets.read(record));
        if (truncates.isPresent() && truncates.get().skips(record)) {
            return new Filtered<>();
        }
        boolean delete = deletions.isPresent() && deletions.get().matches(record);
        if (record.value() == null && !delete) {
            if (onNull != NullValues.DELETE) {
                return nullValue();
            }
            if (record.key() == null && id.needsKey()) {
                return new Filtered<>(); // without a key there is no document to delete
            }
            delete = true;
        }
        if (deleteTargets.mayHaveMadeUpValues(record)) {
            identifyingSelectors.forEach(
                    (option, selectors) -> deleteTargets.requireRealValues(record, option, selectors));
            deleteTargets.requireRealValues(
                    record,
                    DocumentOptions.INDEX,
                    index.placeholdersFor(record.topic())
                            .map(Placeholder::selector)
                            .toList());
        }
        DocumentKey key = new DocumentKey(index.of(record), id.of(record), routing(record));
        if (delete) {
            index.placeholdersFor(record.topic())
                    .forEach(each -> deleteTargets.requireNameOfWrites(record, DocumentOptions.INDEX, each));
        }
        source.ifPresent(offsets -> offsets.check(key, record));
        firstRanges.ifPresent(offsets -> offsets.writes(key.index(), record, comparesOffsets));
        long recordVersion = version.applyAsLong(record);
        BulkOperation operation = delete
                ? delete(key, recordVersion)
                : writer.index(key, recordVersion, record.valueSchema(), record.value());
        if (!delete) {
            DefaultedRecord.refuseIfDefaultInValue(record);
            warnIfEnvelope(record);
        }
        // The document counts twice, because a request in flight has a copy of it.
        return new Converted<>(
                operation,
                2 * SizeEstimator.ofArray(operation.bytes()) + OVERHEAD,
                operation.struct().isPresent());
    }

    @Override
    public boolean storesEveryRecord() {
        return true;
    }

    private BulkOperation delete(DocumentKey key, long recordVersion) {
        BulkOperation delete = writer.delete(key, recordVersion);
        return deletesWinTies ? delete.winningTie() : delete;
    }

    private void warnIfEnvelope(SinkRecord record) {
        String name = record.valueSchema() == null ? null : record.valueSchema().name();
        if (!warned && name != null && name.endsWith(".Envelope")) {
            warned = true;
            LOG.warn(
                    "Topic {} has complete change events of Debezium, so the documents have the fields before, after and source. To"
                            + " write only the rows set transforms=unwrap and"
                            + " transforms.unwrap.type=io.debezium.transforms.ExtractNewRecordState",
                    record.originalTopic());
        }
    }

    private Optional<String> routing(SinkRecord record) {
        return routingFrom.map(from -> {
            SelectedValue found = from.select(record);
            if (!found.hasValue()) {
                throw new RecordException("there is no routing value: " + from + " is missing or null"
                        + from.hint(record) + "; set " + DocumentOptions.ROUTING_FROM
                        + " to a selector that every record has, including tombstones");
            }
            // A routing value only chooses a shard, which other values share anyway.
            return LostBytes.isDamagedText(from, found) ? (String) found.value() : IdText.of(from, found);
        });
    }

    private Conversion<BulkOperation> nullValue() {
        if (onNull == NullValues.IGNORE) {
            return new Filtered<>();
        }
        throw new RecordException(
                Reaction.FAIL,
                "the value is null; set " + DocumentOptions.ON_NULL
                        + " to delete (deletes the document) or ignore (skips the record)");
    }
}
