package io.effectivelyonce.cli.sink;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.DatabaseOptions;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;

/** Reads from the options of a JDBC sink how to log in to its database. */
public final class SinkDatabase {
    private SinkDatabase() {}

    public static ConnectionConfig login(Sink sink) {
        Map<String, String> config = sink.worker().resolve(sink.connector().config());
        // Only these options are parsed, because the sink accepts spellings of the others that their parsers refuse.
        ConfigDef options = new ConfigDef();
        DatabaseOptions.define(new OptionGroup(options, "Connection"), "", "");
        Map<String, String> driver = DatabaseOptions.driverProperties(
                config, sink.connector().kind().options().names()::contains);
        return DatabaseOptions.connection(OptionValues.parse(options, config), driver, "effectively-once");
    }
}
