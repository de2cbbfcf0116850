package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.sink.collision.OffsetScope;
import io.effectivelyonce.sink.selector.Placeholder;
import io.effectivelyonce.sink.selector.RecordTemplate;
import io.effectivelyonce.sink.selector.SelectorRoot;
import io.effectivelyonce.sink.selector.ShadowedFieldCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Determines a record's index: the index to which its topic is mapped, or otherwise the index that the name format
 * produces.
 */
public final class IndexNames {
    private final Map<String, String> byTopic;
    private final IndexNameFormat format;
    private final List<Placeholder> configured;
    private final ShadowedFieldCheck shadowed;

    /** @throws IllegalArgumentException if one of the options is invalid */
    IndexNames(OptionValues values) {
        byTopic = parse(values.text(DocumentOptions.TOPIC_MAP));
        format = IndexNameFormat.parse(
                WriteOnceOptions.dataStreamName(values).orElse(values.text(DocumentOptions.INDEX)));
        // The default, ${topic}, is not a mistake, whatever fields the documents have.
        String configuredFormat =
                values.is(DocumentOptions.INDEX, "${topic}") ? "" : values.text(DocumentOptions.INDEX);
        configured = RecordTemplate.parse(configuredFormat)
                .placeholders()
                .filter(each -> each.selector().root() != SelectorRoot.VALUE
                        && each.timeFormat().isEmpty())
                .toList();
        shadowed = new ShadowedFieldCheck(
                "${%s} in " + DocumentOptions.INDEX,
                configuredFormat,
                Risk.SHADOWED_FIELDS.isAcceptedIn(values.configured()));
    }

    static Map<String, String> parse(String pairs) {
        Map<String, String> byTopic = new HashMap<>();
        for (String pair :
                Stream.of(pairs.split(",", -1)).filter(text -> !text.isBlank()).toList()) {
            String[] names = pair.trim().split("\\s*:\\s*", -1);
            // The time zone or the format of date math can contain a colon.
            if (names.length > 1 && names[1].startsWith("<")) {
                throw new IllegalArgumentException("date math is not supported; leave topic '" + names[0]
                        + "' out, and write the record's timestamp in " + DocumentOptions.INDEX
                        + ", as in my-index-${timestamp.yyyy.MM.dd}");
            }
            if (names.length != 2 || byTopic.put(names[0], names[1]) != null) {
                throw new IllegalArgumentException("write each topic once, as in orders:shop-orders,books:catalogue");
            }
            IndexNameFormat.illegal(names[1]).ifPresent(why -> {
                throw new IllegalArgumentException("the index name for topic '" + names[0] + "' " + why);
            });
        }
        return byTopic;
    }

    public String of(SinkRecord record) {
        String mapped = byTopic.get(record.topic());
        if (mapped != null) {
            return mapped;
        }
        String index = format.of(record);
        configured.forEach(each -> shadowed.check(each, each.select(record), record));
        return index;
    }

    /** The placeholders that determine the index for a record of this topic. */
    public Stream<Placeholder> placeholdersFor(String topic) {
        return byTopic.containsKey(topic) ? Stream.empty() : format.placeholders();
    }

    /** Whether the format has a placeholder for a time. */
    boolean hasTime() {
        return format.hasTime();
    }

    /** Tells which topics share an index. */
    OffsetScope scope() {
        return byTopic.isEmpty() && format.isSameForAllTopics()
                ? new OffsetScope.AllTopics()
                : new OffsetScope.ByName(
                        topic -> Optional.ofNullable(byTopic.get(topic)).or(() -> format.withoutTime(topic)));
    }

    /** The name for all records of a topic; empty if it depends on the record. */
    public Optional<String> forTopic(String topic) {
        return Optional.ofNullable(byTopic.get(topic)).or(() -> format.forTopic(topic));
    }

    /** The name for all records; empty if it depends on their topic or on anything else. */
    Optional<String> forAllTopics() {
        return byTopic.isEmpty() && format.isSameForAllTopics() ? format.forTopic("") : Optional.empty();
    }

    /** Whether the format takes more from a record than its topic. */
    boolean dependsOnRecord() {
        return format.forTopic("topic").isEmpty();
    }
}
