package io.effectivelyonce.jdbc.config;

import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.database.TableName;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options that control whether a rejected record blocks its key, and where the held records are stored. */
public final class HoldOptions {
    public static final String PRESERVE_KEY_ORDER = "preserve.key.order";
    public static final String TABLE = "holds.table.name";
    public static final String LIMIT = "holds.max.records";

    private static final int DEFAULT_MAX_KEYS = 10_000;

    private HoldOptions() {}

    static void define(OptionGroup group) {
        group.add(
                PRESERVE_KEY_ORDER,
                ConfigDef.Type.BOOLEAN,
                null,
                null,
                Importance.HIGH,
                "Whether a rejected record blocks its key. true: later records with that key go to the dead letter"
                        + " queue (DLQ) untried, until you repair or dismiss the rejected record. Other keys"
                        + " continue, so keys must be independent. false: later records overtake the rejected"
                        + " record. The option is required with statements, dedupe.mode=table and a DLQ. You can't"
                        + " combine true with version.from, dedupe.mode=none or batch.order=statement.");
        group.add(
                TABLE,
                ConfigDef.Type.STRING,
                "held_records",
                TableName.VALIDATOR,
                Importance.LOW,
                "The name of the table of blocking and waiting records, optionally schema-qualified. On PostgreSQL,"
                        + " unquoted names are folded to lower case. The sink creates the table unless "
                        + DedupeOptions.CREATE + " is false.");
        group.add(
                LIMIT,
                ConfigDef.Type.INT,
                100_000,
                atLeast(1),
                Importance.LOW,
                "The number of blocking and waiting records at which a task fails, so that you repair them before"
                        + " their dead letters expire. If the option is not set, a task also fails at 10,000"
                        + " blocked keys. A higher value requires more heap in the worker and the CLI.");
    }

    /** Returns empty if the sink has no claims, without which it has no holds. */
    static Optional<HoldsConfig> read(OptionValues values) {
        if (values.is(DedupeOptions.MODE, "none")) {
            return Optional.empty();
        }
        return Optional.of(new HoldsConfig(
                values.getBoolean(PRESERVE_KEY_ORDER),
                TableName.parse(values.text(TABLE), StatementOptions.syntax(values.configured())),
                values.getInt(LIMIT),
                values.isSet(LIMIT) ? values.getInt(LIMIT) : DEFAULT_MAX_KEYS));
    }

    /**
     * Only the user knows whether a later event may overtake a dead letter, or another key may overtake a blocked key.
     */
    static void requireChoice(OptionValues values, OptionRules rules) {
        if (values.isSet(StatementOptions.STATEMENTS)
                && values.is(DedupeOptions.MODE, "table")
                && !values.isSet(PRESERVE_KEY_ORDER)) {
            rules.report(
                    PRESERVE_KEY_ORDER,
                    PRESERVE_KEY_ORDER + " is missing: later events with the same key could overtake a dead letter"
                            + " and leave a wrong balance or state. To make them wait for its repair while all"
                            + " other keys continue, set " + PRESERVE_KEY_ORDER
                            + "=true. If their order doesn't matter, set "
                            + PRESERVE_KEY_ORDER + "=false");
        }
    }

    static void check(OptionValues values, OptionRules rules) {
        if (values.getBoolean(PRESERVE_KEY_ORDER)) {
            checkCombinations(values, rules);
        }
    }

    private static void checkCombinations(OptionValues values, OptionRules rules) {
        String orFalse = ", or set " + PRESERVE_KEY_ORDER + "=false";
        if (values.isSet(TableModeOptions.VERSION_FROM)) {
            rules.refuse(
                    PRESERVE_KEY_ORDER,
                    "can't be true with " + TableModeOptions.VERSION_FROM + ": versions already prevent an"
                            + " out-of-order record from overwriting newer data; remove " + PRESERVE_KEY_ORDER);
        }
        if (values.is(DedupeOptions.MODE, "none")) {
            rules.refuse(
                    PRESERVE_KEY_ORDER,
                    "can't be true with " + DedupeOptions.MODE + "=none: only the stored event ID shows that a"
                            + " blocking or waiting record has been applied; remove " + DedupeOptions.MODE + orFalse);
        }
        if (values.is(BatchOptions.BATCH_ORDER, "statement")) {
            rules.refuse(
                    PRESERVE_KEY_ORDER,
                    "can't be true with " + BatchOptions.BATCH_ORDER + "=statement, which runs a statement of a later"
                            + " event before the next statement of an earlier one; remove " + BatchOptions.BATCH_ORDER
                            + orFalse);
        }
        for (String other : List.of(DedupeOptions.TABLE, OffsetOptions.TABLE)) {
            if (values.is(TABLE, values.text(other))) {
                rules.refuse(TABLE, "refers to the same table as " + other);
            }
        }
    }
}
