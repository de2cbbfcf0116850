package io.effectivelyonce.elasticsearch.document;

import io.effectivelyonce.elasticsearch.config.DocumentOptions;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.RecordException.Reaction;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Detects a document that receives records from several topics while offsets are used as versions. Topics can share an
 * index only if they have no document in common. Offsets of different topics can't be compared, so a newer document
 * could be rejected as stale.
 */
final class OffsetSource {

    /** This many documents take about two megabytes. */
    private static final int REMEMBERED_DOCUMENTS = 10_000;

    private static final String FIX = "Use a separate index for each topic in " + DocumentOptions.INDEX
            + ", add topic to " + DocumentOptions.ID_FROM + ", or set " + DocumentOptions.VERSION_FROM
            + " to a version in the records";

    private final Map<DocumentKey, String> topicOfDocument = new LinkedHashMap<>();

    void check(DocumentKey document, SinkRecord record) {
        String topic = record.originalTopic();

        String other = topicOfDocument.putIfAbsent(document, topic);
        if (other != null && !other.equals(topic)) {
            throw new RecordException(
                    Reaction.FAIL,
                    "document '" + document.id() + "' of index '" + document.index() + "' comes from topics '" + other
                            + "' and '" + topic
                            + "', whose offsets can't be compared as versions: a newer state would be discarded as stale. "
                            + FIX);
        }
        if (topicOfDocument.size() > REMEMBERED_DOCUMENTS) {
            topicOfDocument.remove(topicOfDocument.keySet().iterator().next());
        }
    }
}
