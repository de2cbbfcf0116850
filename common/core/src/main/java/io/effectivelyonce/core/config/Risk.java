package io.effectivelyonce.core.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;

/**
 * A possibly wrong result that a plugin refuses, unless the user accepts it by name in {@value #OPTION}. A risk is here
 * only if no other option can express that choice.
 */
public enum Risk {
    WORKER_ISOLATION_LEVEL(
            "the sink reads with the worker's consumer.isolation.level, which you have set to read_committed"),

    REPLACED_NULLS("a converter or a transform may have replaced a null by its field's default"),

    UNTYPED_RECORDS("a record without a type is in no list of types, instead of being invalid"),
    SIMILAR_TYPES(
            "a type may be skipped although it differs from a listed one only in case, punctuation or its package"),
    SHADOWED_FIELDS("a name such as timestamp means that part of the Kafka record, even beside a field of that name"),
    CLAIM_CHECK_MARKERS("a marker of Debezium's EnforceRecordSize is written in place of the value that it refers to"),
    COMPACTED_TOPICS("compaction may remove events before the sink has read them"),
    UNCLEAN_LEADER_ELECTION("an unclean leader election may lose records of the sink's topics or dead letter queue"),
    MISDIRECTED_DELETES(
            "a delete is addressed by its timestamp, or by columns that Debezium sends only with REPLICA IDENTITY FULL"),
    RESTORED_DOCUMENTS("an older event may restore a deleted document"),

    UNGUARDED_INDICES(
            "the sink may not write an index's _meta, so it doesn't notice edited IDs or versions, a recreated topic,"
                    + " or the loss of its stored deletes"),
    ROUNDED_NUMBERS("a number may lose its fraction, its last digits or its leading zeros"),

    NON_FINITE_NUMBERS(
            "NaN or infinity is stored in a numeric column, although the record is not a change from Debezium"),

    ROLLOVER_DUPLICATES("an event that is repeated after a rollover gets a second document"),

    REPEATED_REQUESTS("a request is sent again after a timeout, a crash or a replay"),

    LITERAL_PLACEHOLDERS("text such as {{name}} is no placeholder of the sink, and is sent or stored as it stands"),

    EXISTING_OUTBOX_TABLE("the source takes over a table that may be meant for another way of publishing"),

    RAW_COLUMNS("binary columns and a payload that is a number are published as they are, so the converters must keep"
            + " bytes, and the number must not be that of a large object");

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
                "The risks that you accept, as a refusal names them."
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

    /** Returns the remedy that a refusal offers last, such as "add replaced-nulls to accept.risks". */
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
