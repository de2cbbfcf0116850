package io.effectivelyonce.jdbc.writer;

import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.change.ChangeConverter;
import io.effectivelyonce.jdbc.change.DeleteTargets;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.event.EventTimeExtractor;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.EventIdExtractor;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/** Converts a record to its event, with the event's ID, time and change. */
public final class JdbcRecordConverter implements RecordConverter<JdbcEvent> {

    private final ChangeConverter changes;
    private final DeleteTargets deleteTargets;
    private final EventIdExtractor ids;
    private final boolean needsId;
    private final Optional<EventTimeExtractor> time;
    private final boolean needsTime;
    private final Reaction onMissingId;
    private final boolean isTableMode;

    public JdbcRecordConverter(JdbcSinkConfig config) {
        this.isTableMode = config.table().isPresent();
        this.changes = ChangeConverter.of(config);
        this.deleteTargets = new DeleteTargets(config);
        this.ids = config.eventId();
        this.needsId = config.claims().isPresent();
        this.time = config.eventTime();
        this.needsTime = config.claims().flatMap(ClaimsConfig::retention).isPresent();
        this.onMissingId = config.onMissingId();
    }

    @Override
    public Conversion<JdbcEvent> convert(SinkRecord record) {
        deleteTargets.checkSelectors(record);
        Optional<ChangeConverter.Match> match = changes.match(record);
        if (match.isEmpty()) {
            return new Filtered<>();
        }
        if (!match.get().isEvent()) {
            JdbcEvent tombstone = new JdbcEvent(
                    Optional.empty(), Optional.empty(), match.get().toChange(Optional.empty()));
            return new Converted<>(tombstone, tombstone.memory());
        }
        Optional<EventId> id = needsId ? ids.read(record) : unclaimedId(record, match.get());
        if (needsId && id.isEmpty()) {
            throw new RecordException(
                    onMissingId,
                    "the record has no event ID in " + ids.places() + ids.hint(record)
                            + "; make sure that the producer sends one and that no transform removes it, or set"
                            + " event.id.from to its selector. For topics without IDs set"
                            + " event.id.from=topic,partition,offset");
        }
        Change change = match.get().toChange(id);
        deleteTargets.checkTable(change);
        JdbcEvent event = new JdbcEvent(id, time(record, id), change);
        return new Converted<>(event, event.memory());
    }

    @Override
    public boolean storesEveryRecord() {
        return isTableMode;
    }

    /**
     * Returns a converter like this one that filters a tombstone that deletes nothing, instead of having it checked.
     */
    public RecordConverter<JdbcEvent> ofEventsOnly() {
        return new RecordConverter<>() {
            @Override
            public Conversion<JdbcEvent> convert(SinkRecord record) {
                Conversion<JdbcEvent> conversion = JdbcRecordConverter.this.convert(record);
                return conversion instanceof Converted<JdbcEvent> read
                                && read.event().isOnlyChecked()
                        ? new Filtered<>()
                        : conversion;
            }

            @Override
            public boolean storesEveryRecord() {
                return isTableMode;
            }
        };
    }

    /** Without claims, the ID identifies nothing unless a statement binds it, so it needn't be valid. */
    private Optional<EventId> unclaimedId(SinkRecord record, ChangeConverter.Match match) {
        try {
            return ids.select(record);
        } catch (RecordException error) {
            if (match.bindsId()) {
                throw error;
            }
            return Optional.empty();
        }
    }

    /** If claims don't need the time, it is only used for metrics, and a record without one is valid. */
    private Optional<Instant> time(SinkRecord record, Optional<EventId> id) {
        try {
            return time.map(extractor -> extractor.of(record, id.flatMap(EventId::asUuid)));
        } catch (RecordException error) {
            if (needsTime) {
                throw error;
            }
            return Optional.empty();
        }
    }
}
