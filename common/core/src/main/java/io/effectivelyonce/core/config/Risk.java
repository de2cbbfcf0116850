package io.effectivelyonce.core.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/**
 * A risk of incorrect results that a plugin rejects unless the user lists it in {@value #OPTION}. A risk belongs in
 * this enum only if no other option can express that choice.
 */
public enum Risk {
    WORKER_ISOLATION_LEVEL(
            "the sink relies on the worker's consumer.isolation.level, which you have set to read_committed"),

    REPLACED_NULLS("a converter or transform may replace a null with the field's default"),

    UNTYPED_RECORDS("a record without an event type matches no type list, instead of being invalid"),
    SIMILAR_TYPES(
            "an event type may be skipped although it differs from a listed type only in case, punctuation or package"),
    SHADOWED_FIELDS("a name such as timestamp refers to the Kafka record's metadata, even if a field has that name"),
    CLAIM_CHECK_MARKERS("a marker from Debezium's EnforceRecordSize is written instead of the value it refers to"),
    COMPACTED_TOPICS("log compaction may remove events before the sink reads them"),
    UNCLEAN_LEADER_ELECTION("an unclean leader election may lose records in the sink's topics or DLQ"),
    MISDIRECTED_DELETES(
            "a delete is routed by its timestamp, or by columns that Debezium sends only with REPLICA IDENTITY FULL"),
    RESTORED_DOCUMENTS("an older event may restore a deleted document"),

    UNGUARDED_INDICES(
            "the sink cannot write an index's _meta, so it cannot detect changed IDs or versions, a recreated topic,"
                    + " or lost delete versions"),
    ROUNDED_NUMBERS("a number may lose its fraction, its last digits or its leading zeros"),

    NON_FINITE_NUMBERS(
            "NaN or infinity is stored in a numeric column, although the record is not a change from Debezium"),

    ROLLOVER_DUPLICATES("an event that is redelivered after a rollover creates a second document"),

    REPEATED_REQUESTS("a request is resent after a timeout, a crash or a replay"),

    LITERAL_PLACEHOLDERS("text such as {{name}} is not a placeholder, and is sent or stored literally"),

    EXISTING_OUTBOX_TABLE("the source takes over a table that another publisher may be using"),

    RAW_COLUMNS("binary columns and numeric payloads are published unchanged, so the converters must preserve bytes,"
            + " and the number must not be a large object's OID");

    public static final String OPTION = "accept.risks";

    private final String meaning;

    Risk(String meaning) {
        this.meaning = meaning;
    }

    /** Defines the option for a plugin that has these risks. */
    public static void define(OptionGroup group, List<Risk> risks) {
        group.add(
                OPTION,
                ConfigDef.Type.LIST,
                "",
                new Names(risks.stream().map(Risk::word).toList()),
                Importance.LOW,
                "The risks that you accept. Add one only when an error asks for it."
                        + risks.stream()
                                .map(risk -> " " + risk.word() + ": " + risk.meaning + ".")
                                .collect(Collectors.joining()));
    }

    /** Returns the name by which a configuration accepts this risk. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public boolean isAcceptedIn(Map<String, String> props) {
        return RawOptions.list(props, OPTION).contains(word());
    }

    /** Returns the fix that a rejection offers last, such as "add replaced-nulls to accept.risks". */
    public String howToAccept() {
        return "add " + word() + " to " + OPTION;
    }

    private record Names(List<String> words) implements ConfigDef.Validator {
        @Override
        public void ensureValid(String name, Object value) {
            if (value instanceof List<?> accepted && !words.containsAll(accepted)) {
                throw new ConfigException(name, value, "may only list " + this);
            }
        }

        @Override
        public String toString() {
            return String.join(", ", words);
        }
    }
}
