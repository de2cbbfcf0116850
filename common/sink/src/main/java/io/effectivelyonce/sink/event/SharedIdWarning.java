package io.effectivelyonce.sink.event;

import io.effectivelyonce.core.RepeatedWarning;
import io.effectivelyonce.sink.Coordinates;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if records with different contents have the same event id, for example because the id of an order is configured
 * as the id of its events. All of these records except the first then count as duplicates.
 *
 * <p>The check compares hashes of recent records. Such a mistake affects most ids, so a sample is enough once the
 * memory for ids is full. Only the task thread uses this class.
 */
public final class SharedIdWarning {
    private static final Logger LOG = LoggerFactory.getLogger(SharedIdWarning.class);
    private static final int REMEMBERED = 4_096;
    private static final int ONE_ID_IN = 251;

    private final String places;
    private final MetadataFields metadata;
    private final Map<EventId, EventContent> contents = new LinkedHashMap<>();
    private final RepeatedWarning warning = new RepeatedWarning(InstantSource.system());

    SharedIdWarning(String places, MetadataFields metadata) {
        this.metadata = metadata;
        this.places = places;
    }

    void check(EventId id, SinkRecord record) {
        if (contents.size() == REMEMBERED && id.hashCode() % ONE_ID_IN != 0) {
            return;
        }
        EventContent content = EventContent.of(record, metadata);
        EventContent first = contents.merge(id, content, EventContent::completedBy);
        if (contents.size() > REMEMBERED) {
            contents.remove(contents.keySet().iterator().next());
        }
        if (!first.matches(content) && warning.isDue("")) {
            LOG.warn(
                    "{}: an earlier record had the same event id in {}, but other contents. Only one of them has an"
                            + " effect. Unless this one repairs a rejected record, set event.id.from to an id that each"
                            + " event has for itself; that of an order or a customer is not one.",
                    Coordinates.of(record),
                    places);
        }
    }
}
