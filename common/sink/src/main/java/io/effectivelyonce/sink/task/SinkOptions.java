package io.effectivelyonce.sink.task;

import io.effectivelyonce.core.RetryConfig;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.config.TimestampFormats;
import io.effectivelyonce.core.connector.ConnectorOptions;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.collision.OffsetUse;
import io.effectivelyonce.sink.collision.TopicCollisions;
import io.effectivelyonce.sink.config.ConverterRetries;
import io.effectivelyonce.sink.config.IsolationLevel;
import io.effectivelyonce.sink.config.RedriveOptions;
import io.effectivelyonce.sink.config.RequiredConverters;
import io.effectivelyonce.sink.event.RetryFields;
import io.effectivelyonce.sink.filter.EventFilter;
import io.effectivelyonce.sink.filter.TypeLists;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The base class for the options of a sink. It adds the options that every sink has, with their rules and warnings, to
 * the options of one sink.
 */
public abstract class SinkOptions extends ConnectorOptions {
    /** Matches the options of Connect and of every sink that no server check depends on. */
    private static final Pattern INDEPENDENT = Pattern.compile(
            "(errors|consumer\\.override|when|(key|value|header)\\.converter)(\\..+)?|transforms\\..+\\.format");

    private final ConfigDef definitions = new ConfigDef();

    /** Defines the sink's own options and risks, and then the options that every sink has. */
    protected SinkOptions(Consumer<ConfigDef> defineSinkOptions, Risk... sinkRisks) {
        defineSinkOptions.accept(definitions);
        EventFilter.define(new OptionGroup(definitions, "Choosing events"));
        RetryFields.define(new OptionGroup(definitions, "Duplicates"));
        RetryConfig.define(new OptionGroup(definitions, "Retries"));
        RedriveOptions.define(new OptionGroup(definitions, "Dead letters"));
        CommitMetadata.define(new OptionGroup(definitions, "Monitoring"));
        List<Risk> risks = new ArrayList<>(List.of(
                Risk.WORKER_ISOLATION_LEVEL,
                Risk.REPLACED_NULLS,
                Risk.UNTYPED_RECORDS,
                Risk.SIMILAR_TYPES,
                Risk.SHADOWED_FIELDS,
                Risk.CLAIM_CHECK_MARKERS,
                Risk.COMPACTED_TOPICS,
                Risk.UNCLEAN_LEADER_ELECTION));
        risks.addAll(List.of(sinkRisks));
        Risk.define(new OptionGroup(definitions, "Risks"), risks);
    }

    /** Returns the names of the options that are in every configuration. */
    public final Set<String> keys() {
        return definitions.names();
    }

    @Override
    public ConfigDef definitions(Map<String, String> props) {
        return new ConfigDef(definitions);
    }

    /** States the rules between the sink's own options. */
    protected abstract void checkSinkOptions(OptionValues values, OptionRules rules);

    /** States the sink's rules that hold only if a worker sends its invalid records to a dead letter queue. */
    protected void checkSinkOptionsWithQueue(OptionValues values, OptionRules rules) {}

    /**
     * States the sink's rules that only validation checks, and that stop no task; see {@link #checkOnlyInValidation}.
     */
    protected void checkSinkOptionsOnlyInValidation(OptionValues values, OptionRules rules) {}

    /** States the sink's rules for a configuration that is rejected anyway; see {@link #checkIfRefused}. */
    protected void checkSinkOptionsIfRefused(OptionValues values, OptionRules rules) {}

    /** Returns whether the servers are still checked if this option is rejected; see {@link #isIndependent}. */
    protected boolean isIndependentSinkOption(String key) {
        return false;
    }

    /** Returns the options by which the sink makes IDs or versions from offsets. Some of the values may be invalid. */
    protected abstract List<OffsetUse> offsetUses(OptionValues values);

    protected abstract SinkTraits traits(OptionValues values);

    /** Returns what a configuration means. It may be invalid, and its secrets may be unresolved. */
    public final SinkTraits traits(Map<String, String> configured) {
        Map<String, String> set = new HashMap<>(configured);
        set.values().removeIf(String::isBlank);
        return traits(unchecked(set));
    }

    /** Returns the check for colliding topics. The configuration may be invalid, and its secrets may be unresolved. */
    public final TopicCollisions collisions(Map<String, String> configured) {
        return collisions(unchecked(configured));
    }

    private TopicCollisions collisions(OptionValues values) {
        return new TopicCollisions(values.configured(), offsetUses(values));
    }

    /** Returns the likely mistakes in the sink's own options, which are valid. */
    protected List<String> sinkWarnings(OptionValues values) {
        return List.of();
    }

    @Override
    protected final boolean isLiteral(String key) {
        return key.endsWith(EventFilter.IN) || key.endsWith(".separator");
    }

    @Override
    protected final void check(OptionValues values, OptionRules rules) {
        checkSinkOptions(values, rules);
        TypeLists.check(values, rules);
    }

    @Override
    protected final void checkConnectOptions(Map<String, String> props, OptionRules rules) {
        IsolationLevel.check(props, rules);
        RequiredConverters.check(props, () -> traits(props).readsHeaders(), rules);
        ConverterRetries.check(props, rules);
        TimestampFormats.check(props, rules);
        ErrorTolerance.check(props, rules);
        if (RedriveOptions.isEnabled(props)) {
            offsetUses(unchecked(props)).forEach(use -> use.checkRedrive(props, rules));
        }
        if (ErrorTolerance.tolerates(props)) {
            checkSinkOptionsWithQueue(unchecked(props), rules);
        }
    }

    @Override
    protected final void checkOnlyInValidation(OptionValues values, OptionRules rules) {
        collisions(values).refuse(rules);
        checkSinkOptionsOnlyInValidation(values, rules);
    }

    @Override
    protected final void checkIfRefused(OptionValues values, OptionRules rules) {
        collisions(values).refuse(rules);
        checkSinkOptionsIfRefused(values, rules);
    }

    @Override
    protected final boolean isIndependent(String key) {
        return INDEPENDENT.matcher(key).matches() || isIndependentSinkOption(key);
    }

    @Override
    protected final List<String> warnings(OptionValues values) {
        List<String> warnings = new ArrayList<>(sinkWarnings(values));
        ErrorTolerance.warning(values.configured()).ifPresent(warnings::add);
        RetryConfig.of(values).warning().ifPresent(warnings::add);
        warnings.addAll(TypeLists.warnings(values));
        return warnings;
    }
}
