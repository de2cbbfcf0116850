package io.effectivelyonce.elasticsearch.index;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.Range;

/** The options for the indices themselves. */
public final class IndexOptions {
    /** Defined in {@code DocumentOptions}, because it is used for each document. */
    public static final String INDEX = "index.name.format";

    /** Defined in {@code DocumentOptions}. */
    public static final String PIPELINE = "pipeline";

    /** Defined in {@code DocumentOptions}. */
    public static final String DELETE_MODE = "delete.mode";

    /** The end of a message that rejects a data stream or an alias that rolls over. */
    public static final String WRITE_ONCE_FIX = ". For events that never change set write.method=create; a record"
            + " that is redelivered after a rollover is then written twice";

    /** The end of a message that rejects a name that rolls over, for documents that are written once. */
    public static final String ROLLS_OVER =
            "is a data stream or an alias, which can roll over. The server looks for an ID only in"
                    + " its newest index, so an event that is repeated after a rollover gets a second"
                    + " document. Specify the index itself, or write to plain indices that are named by the"
                    + " record's timestamp, as in logs-${timestamp.yyyy-MM-dd}, into which a replay writes the"
                    + " earlier events once more";

    static final String ON_OTHER_SOURCE = "behavior.on.version.source.change";

    public static final String CREATE = "index.create";
    static final String SETTINGS = "index.settings";
    static final String MAPPING = "index.mapping";
    private static final String GC_DELETES = "index.gc.deletes.ms";
    private static final String SCHEMA_IGNORE = "schema.ignore";

    private IndexOptions() {}

    /** Adds the options of this package. */
    public static void addTo(ConfigDef definitions) {
        new OptionGroup(definitions, "Indices")
                .enabledFlag(
                        CREATE,
                        Importance.MEDIUM,
                        "Whether to create a missing index before the first write. Index templates apply. Unless"
                                + " you set this option to true explicitly, the task fails if an index with a fixed name"
                                + " is missing while Kafka has earlier records for it.")
                .add(
                        SETTINGS,
                        ConfigDef.Type.STRING,
                        "",
                        new JsonOptionValidator(),
                        Importance.LOW,
                        "Settings for new indices, overriding index templates: a JSON object such as"
                                + " {\"number_of_shards\":3}, or the path of a JSON file on every worker.")
                .add(
                        MAPPING,
                        ConfigDef.Type.STRING,
                        "",
                        new JsonOptionValidator(),
                        Importance.LOW,
                        "The mapping for new indices, overriding index templates field by field: a JSON object"
                                + " such as {\"properties\":{\"name\":{\"type\":\"text\"}}}, or the path of a JSON file on"
                                + " every worker.")
                .add(
                        GC_DELETES,
                        ConfigDef.Type.LONG,
                        Duration.ofHours(1).toMillis(),
                        Range.atLeast(-1),
                        Importance.LOW,
                        "The index.gc_deletes setting for new indices, in milliseconds; -1 keeps the server's"
                                + " default. During this period, the server prevents a delayed write from restoring a"
                                + " deleted document.")
                .flag(
                        SCHEMA_IGNORE,
                        Importance.LOW,
                        "Whether to ignore the record schema when mapping fields. By default, the sink maps"
                                + " missing fields to the schema's types, unless the mapping has rules for new fields."
                                + " Without a schema, or with index.mapping, it maps only numbers and leaves other fields"
                                + " to dynamic mapping.")
                .choice(
                        ON_OTHER_SOURCE,
                        List.of("fail", "accept"),
                        Importance.LOW,
                        "How to handle an index whose versions came from a selector other than version.from."
                                + " fail: the task fails. accept: the sink records the new selector in the index. Use"
                                + " accept only once, and only if every new version is higher than all versions in the index.");
    }

    /**
     * The requirements that these options set.
     *
     * @param versionSource the selector of the versions
     * @param versionKey the option that has this selector
     * @param deletes whether the connector removes documents
     * @param likeSchema whether documents are written as {@link SchemaMapping} expects them
     * @param indicesExpire whether the names of the indices contain a time
     */
    public static IndexRequirements rules(
            OptionValues values,
            String versionSource,
            String versionKey,
            boolean deletes,
            boolean likeSchema,
            WriteTarget target,
            boolean namedByRecords,
            boolean indicesExpire,
            OptionEntries options) {

        CreateIndexRequest creation = new CreateIndexRequest(json(values, SETTINGS), json(values, MAPPING));
        return new IndexRequirements(
                versionSource,
                versionKey,
                values.is(ON_OTHER_SOURCE, "accept"),
                deletions(values, deletes),
                values.getTimeLimit(GC_DELETES),
                values.getBoolean(CREATE) ? Optional.of(creation) : Optional.empty(),
                derivedFields(values, likeSchema && creation.mapping().isEmpty()),
                target,
                !values.text(PIPELINE).isEmpty(),
                Risk.ROLLOVER_DUPLICATES.isAcceptedIn(values.configured()),
                Risk.UNGUARDED_INDICES.isAcceptedIn(values.configured()),
                namedByRecords,
                indicesExpire,
                options);
    }

    private static IndexRequirements.Deletes deletions(OptionValues values, boolean removesDocuments) {
        if (Risk.RESTORED_DOCUMENTS.isAcceptedIn(values.configured())) {
            return IndexRequirements.Deletes.UNREMEMBERED;
        }
        return removesDocuments ? IndexRequirements.Deletes.HARD : IndexRequirements.Deletes.NONE;
    }

    private static DerivedFields derivedFields(OptionValues values, boolean all) {
        if (values.getBoolean(SCHEMA_IGNORE)) {
            return DerivedFields.NONE;
        }
        return all ? DerivedFields.ALL : DerivedFields.NUMBERS;
    }

    /** Checks the rules between these options. */
    public static void check(OptionRules rules) {
        rules.ifSet(SETTINGS).hasNoEffectWithout(CREATE, "true");
        rules.ifSet(MAPPING).hasNoEffectWithout(CREATE, "true");
    }

    private static Map<String, Object> json(OptionValues values, String key) {
        return JsonOptionValidator.read(key, values.text(key));
    }
}
