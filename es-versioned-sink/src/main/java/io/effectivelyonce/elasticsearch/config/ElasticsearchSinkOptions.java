package io.effectivelyonce.elasticsearch.config;

import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.elasticsearch.client.AwsOptions;
import io.effectivelyonce.elasticsearch.client.SecurityOptions;
import io.effectivelyonce.elasticsearch.index.IndexOptions;
import io.effectivelyonce.sink.collision.OffsetUse;
import io.effectivelyonce.sink.task.SinkOptions;
import io.effectivelyonce.sink.traits.SinkTraits;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Defines all options, in the order in which forms and the reference page show them. An option that Confluent also has
 * keeps its name and meaning.
 */
public final class ElasticsearchSinkOptions extends SinkOptions {
    public static final ElasticsearchSinkOptions INSTANCE = new ElasticsearchSinkOptions();

    private ElasticsearchSinkOptions() {
        super(
                ElasticsearchSinkOptions::define,
                Risk.MISDIRECTED_DELETES,
                Risk.RESTORED_DOCUMENTS,
                Risk.UNGUARDED_INDICES,
                Risk.ROUNDED_NUMBERS,
                Risk.ROLLOVER_DUPLICATES,
                Risk.LITERAL_PLACEHOLDERS);
    }

    private static void define(ConfigDef options) {
        ConnectionOptions.addTo(options);
        SecurityOptions.addTo(options);
        AwsOptions.addTo(options);
        DocumentOptions.addTo(options);
        IndexOptions.addTo(options);
        WriteOnceOptions.addTo(options);
        BatchOptions.addTo(options);
        StoredOptions.define(
                new OptionGroup(options, "Accepting a change"),
                DocumentOptions.ID_FROM,
                DocumentOptions.KEY_IGNORE,
                DocumentOptions.ROUTING_FROM,
                WriteOnceOptions.METHOD,
                DocumentOptions.DELETE_MODE,
                DocumentOptions.SOFT_DELETE_FIELD);
    }

    @Override
    public ForeignOptions foreign() {
        return ConfluentKeys.TABLE;
    }

    @Override
    protected SinkTraits traits(OptionValues values) {
        return new ElasticsearchTraits(values);
    }

    @Override
    protected void checkSinkOptions(OptionValues values, OptionRules rules) {
        ConfigValidator.check(values, rules);
    }

    @Override
    protected boolean isIndependentSinkOption(String key) {
        return !key.matches("(connection|elastic|proxy|aws)\\..*");
    }

    @Override
    protected List<OffsetUse> offsetUses(OptionValues values) {
        return OffsetUses.in(values);
    }

    @Override
    protected boolean reads(String key) {
        return key.startsWith(SecurityOptions.HEADER_PREFIX);
    }
}
