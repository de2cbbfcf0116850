package io.effectivelyonce.cli.sink;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.DriverSettingsValidator;
import io.effectivelyonce.sink.task.SinkOptions;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.types.Password;

/**
 * Derives the database connection settings from a sink's options. For the HTTP and SMTP sinks, this is the delivery
 * table's database.
 */
public final class SinkDatabase {
    private static final String DELIVERY = "delivery.connection.";
    private static final String APPLICATION = "effectively-once";

    private SinkDatabase() {}

    public static ConnectionConfig login(Sink sink) {
        return sink.settings().has(DELIVERY + "url") ? ofDeliveryTable(sink) : ofJdbcSink(sink);
    }

    private static ConnectionConfig ofDeliveryTable(Sink sink) {
        return new ConnectionConfig(
                DriverSettingsValidator.URL_SPELLINGS.normalize(sink.option(DELIVERY + "url")),
                Optional.of(sink.option(DELIVERY + "user")).filter(user -> !user.isEmpty()),
                Optional.of(new Password(sink.option(DELIVERY + "password"))),
                Map.of(),
                APPLICATION);
    }

    private static ConnectionConfig ofJdbcSink(Sink sink) {
        SinkOptions sinkOptions = sink.connector().kind().sink().orElseThrow().options();
        Map<String, String> config =
                sinkOptions.normalize(sink.worker().resolve(sink.connector().config()));
        // Only these options are parsed, because the sink accepts spellings of the others that their parsers refuse.
        ConfigDef options = new ConfigDef();
        DatabaseOptions.define(new OptionGroup(options, "Connection"), "", "");
        Map<String, String> driver = DatabaseOptions.driverProperties(
                config, sink.connector().kind().options().names()::contains);
        return DatabaseOptions.connection(OptionValues.parse(options, config), driver, APPLICATION);
    }
}
