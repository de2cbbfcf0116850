package io.effectivelyonce.cli.connect;

import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.sink.inspect.InspectorProvider;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigDef;

/**
 * The kinds of connectors that the CLI distinguishes. The first kind whose pattern matches {@code connector.class}
 * applies. That option can be a fully qualified class name, a simple name, or a simple name without "Connector".
 */
public enum ConnectorKind {
    JDBC_SINK(ours("jdbc", "DedupeJdbcSink")),
    ELASTICSEARCH_SINK(ours("elasticsearch", "VersionedElasticsearchSink")),
    HTTP_SINK(ours("http", "IdempotentHttpSink")),
    SMTP_SINK(ours("smtp", "SmtpSink")),
    POLLING_SOURCE(ours("source", "PollingOutboxSource")),
    /** Another vendor's sink for Elasticsearch or OpenSearch. */
    OTHER_SEARCH_SINK("(?i).*(elastic|open)search.*sink.*"),
    DEBEZIUM_POSTGRES("(io\\.debezium\\..*\\.)?Postgres(Connector)?"),
    /** Debezium for MySQL or for MariaDB. */
    DEBEZIUM_MYSQL("(io\\.debezium\\..*\\.)?(MySql|MariaDb)(Connector)?"),
    OTHER_DEBEZIUM("io\\.debezium\\..*"),
    /** A connector of MirrorMaker that copies records or offsets, as opposed to the one that writes heartbeats. */
    MIRROR("(.*\\.)?Mirror(Source|Checkpoint)(Connector)?"),
    OTHER("(?s).*");

    private final String classNames;

    ConnectorKind(String classNames) {
        this.classNames = classNames;
    }

    private static String ours(String plugin, String alias) {
        return Pattern.quote("io.effectivelyonce." + plugin + "." + alias + "Connector") + "|" + alias + "(Connector)?";
    }

    static ConnectorKind of(String className) {
        return Stream.of(values())
                .filter(kind -> className.matches(kind.classNames))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the service that answers for this kind; empty unless the kind is one of this project's sinks. */
    public Optional<InspectorProvider> sink() {
        return ServiceLoader.load(InspectorProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> of(provider.connector().getClass().getName()) == this)
                .findFirst();
    }

    /** Returns the definitions of the options; empty unless the kind is one of this project's sinks. */
    public ConfigDef options() {
        return sink().map(sink -> sink.connector().config()).orElseGet(ConfigDef::new);
    }

    /** Returns an option's default in these {@link #options}, or an empty text if it has none. */
    public String defaultOf(String option) {
        return new OptionValues(Map.of(), options().defaultValues()).text(option);
    }
}
