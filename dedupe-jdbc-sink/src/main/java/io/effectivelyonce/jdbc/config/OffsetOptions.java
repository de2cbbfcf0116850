package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.database.TableName;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options that control whether and where offsets are stored in the database. */
public final class OffsetOptions {
    public static final String MODE = "offsets.mode";
    public static final String TABLE = "offsets.table.name";
    public static final String CREATE = "offsets.table.create";

    private OffsetOptions() {}

    static void define(OptionGroup group) {
        group.choice(
                MODE,
                List.of("table", "none"),
                Importance.MEDIUM,
                "Whether offsets are stored in the database. table: each transaction stores its offsets, so the task"
                        + " can reapply events that a failover has lost. none: such a failover loses events, and"
                        + " the sink doesn't detect a recreated topic, a copied connector, or an edit of its ID or"
                        + " version options.");
        group.add(
                TABLE,
                ConfigDef.Type.STRING,
                "processed_offsets",
                TableName.VALIDATOR,
                Importance.MEDIUM,
                "The name of the offsets table, optionally schema-qualified. On PostgreSQL, unquoted names are folded"
                        + " to lower case.");
        group.enabledFlag(CREATE, Importance.LOW, "Whether the sink creates a missing offsets table.");
    }
}
