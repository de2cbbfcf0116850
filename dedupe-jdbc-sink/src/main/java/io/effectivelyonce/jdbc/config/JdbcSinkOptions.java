package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.sink.collision.OffsetUse;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.task.SinkOptions;
import io.effectivelyonce.sink.traits.SinkTraits;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;

/** All options of the JDBC sink, each with its default, validator and documentation. */
public final class JdbcSinkOptions extends SinkOptions {
    public static final JdbcSinkOptions INSTANCE = new JdbcSinkOptions();

    private JdbcSinkOptions() {
        super(
                JdbcSinkOptions::define,
                Risk.MISDIRECTED_DELETES,
                Risk.ROUNDED_NUMBERS,
                Risk.NON_FINITE_NUMBERS,
                Risk.LITERAL_PLACEHOLDERS);
    }

    /**
     * Returns the options of a configuration, including the repeated {@code statements.NAME.*} and
     * {@code connection.*}.
     */
    @Override
    public ConfigDef definitions(Map<String, String> config) {
        ConfigDef options = super.definitions(config);
        StatementOptions.names(config)
                .forEach(name -> StatementOptions.define(options, name, StatementOptions.syntax(config)));
        config.keySet().stream()
                .filter(key -> key.startsWith(DatabaseOptions.PREFIX)
                        && !options.names().contains(key))
                .forEach(key -> ConnectionOptions.defineDriverProperty(options, key));
        return options;
    }

    private static void define(ConfigDef options) {
        ConnectionOptions.define(new OptionGroup(options, "Database"));
        DedupeOptions.define(new OptionGroup(options, "Deduplication"));
        HoldOptions.define(new OptionGroup(options, "Key order"));
        RetentionOptions.define(new OptionGroup(options, "Retention"));
        OffsetOptions.define(new OptionGroup(options, "Offsets"));
        StatementOptions.define(new OptionGroup(options, "Statements"));
        TableModeOptions.define(new OptionGroup(options, "Table mode"));
        ValueOptions.define(new OptionGroup(options, "Values"));
        BatchOptions.define(new OptionGroup(options, "Batches"));
        DedupeOptions.definePrevious(new OptionGroup(options, "Accepting a change"));
    }

    @Override
    public ForeignOptions foreign() {
        return OtherSinkKeys.TABLE;
    }

    @Override
    protected SinkTraits traits(OptionValues values) {
        return new JdbcTraits(values);
    }

    @Override
    protected void checkSinkOptions(OptionValues values, OptionRules rules) {
        ConfigValidator.check(values, rules);
    }

    @Override
    protected void checkSinkOptionsWithQueue(OptionValues values, OptionRules rules) {
        HoldOptions.requireChoice(values, rules);
    }

    @Override
    protected List<OffsetUse> offsetUses(OptionValues values) {
        return OffsetUses.in(values);
    }

    /** Other JDBC sinks need no event ID, so a configuration that comes from one of them lacks that option too. */
    @Override
    protected void checkSinkOptionsIfRefused(OptionValues values, OptionRules rules) {
        ConfigWarnings.aboutDefaultId(values).ifPresent(warning -> rules.report(EventIdOptions.FROM, warning));
    }

    /** {@link DependentFindings} removes what the database check finds because of a rejected option. */
    @Override
    protected boolean isIndependentSinkOption(String key) {
        return !key.startsWith(DatabaseOptions.PREFIX);
    }

    @Override
    protected List<String> sinkWarnings(OptionValues values) {
        return ConfigWarnings.of(values);
    }

    @Override
    protected boolean reads(String key) {
        return key.startsWith(StatementOptions.STATEMENTS + ".");
    }

    /**
     * The first words of the options of table mode are not reserved, because other JDBC sinks have further options that
     * begin with those words.
     */
    @Override
    protected Set<String> reservedWords() {
        return Set.of(
                "dedupe", "event", "behavior", "offsets", "holds", "guard", "batch", "retry", "linger", "previous");
    }

    /** The properties that are passed to the driver in addition to URL, user and password. */
    static Map<String, String> driverProperties(Map<String, String> config) {
        return DatabaseOptions.driverProperties(
                config, key -> INSTANCE.keys().contains(key) || OtherSinkKeys.TABLE.knows(key));
    }
}
