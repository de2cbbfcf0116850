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

/** The options that say whether a rejected record holds its key, and where the held records are stored. */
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
                "Whether a rejected record holds its key. true: the later records of the key become dead letters"
                        + " untried, until the rejected record is repaired or dismissed. Other keys continue, so their"
                        + " order must not matter. false: later records overtake a rejected record. A sink with"
                        + " statements, claims and a dead letter queue must set this option.");
        group.add(
                TABLE,
                ConfigDef.Type.STRING,
                "held_records",
                TableName.VALIDATOR,
                Importance.LOW,
                "The name of the table of held records, with or without a schema. With PostgreSQL, unquoted names are"
                        + " converted to lower case. It is created unless " + DedupeOptions.CREATE + " is false.");
        group.add(
                LIMIT,
                ConfigDef.Type.INT,
                100_000,
                atLeast(1),
                Importance.LOW,
                "The number of blocking and waiting records at which a task fails, so that they are repaired before"
                        + " their dead letters expire. Unless you set this option, a task also fails at 10,000 blocked"
                        + " keys. A higher value requires more heap in the worker and in the CLI.");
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

    /** Only the user knows whether a later event may overtake a dead letter, or another key may overtake a held one. */
    static void requireChoice(OptionValues values, OptionRules rules) {
        if (values.isSet(StatementOptions.STATEMENTS)
                && values.is(DedupeOptions.MODE, "table")
                && !values.isSet(PRESERVE_KEY_ORDER)) {
            rules.report(
                    PRESERVE_KEY_ORDER,
                    PRESERVE_KEY_ORDER + " is missing: the later events of a key could overtake its dead letter, and"
                            + " leave a wrong balance or state. To let them wait for its repair while all other keys"
                            + " continue, set " + PRESERVE_KEY_ORDER + "=true. If their order doesn't matter, set "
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
                    "can't be true with " + TableModeOptions.VERSION_FROM + ": the versions already keep a late record"
                            + " from undoing a later one; remove " + PRESERVE_KEY_ORDER);
        }
        if (values.is(DedupeOptions.MODE, "none")) {
            rules.refuse(
                    PRESERVE_KEY_ORDER,
                    "can't be true with " + DedupeOptions.MODE + "=none: only its claim shows that a held record has"
                            + " been applied; remove " + DedupeOptions.MODE + orFalse);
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
                rules.refuse(TABLE, "names the same table as " + other);
            }
        }
    }
}
