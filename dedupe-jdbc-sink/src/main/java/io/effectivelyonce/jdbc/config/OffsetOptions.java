package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.database.TableName;
import java.util.List;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;

/** The options that say whether and where offsets are stored in the database. */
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
                "Whether offsets are stored in the database. table: each transaction also stores its offsets, so the"
                        + " task writes events again that a failover has lost. none: such a failover loses events, and"
                        + " the sink notices neither a recreated topic, nor a copied connector, nor an edit of its ids"
                        + " or versions.");
        group.add(
                TABLE,
                ConfigDef.Type.STRING,
                "processed_offsets",
                TableName.VALIDATOR,
                Importance.MEDIUM,
                "The name of the offsets table, with or without a schema. With PostgreSQL, unquoted names are converted"
                        + " to lower case.");
        group.enabledFlag(CREATE, Importance.LOW, "Whether the offsets table is created if it is missing.");
    }
}
