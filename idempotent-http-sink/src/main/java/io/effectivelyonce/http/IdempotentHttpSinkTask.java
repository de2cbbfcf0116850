package io.effectivelyonce.http;

import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.http.config.ConfigWarnings;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.ReceiverConfig;
import io.effectivelyonce.http.credentials.ConfiguredCredentials;
import io.effectivelyonce.http.delivery.DeliveryMetrics;
import io.effectivelyonce.http.delivery.HttpSinkWriter;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.http.request.RequestConverter;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.httpcommon.HttpSender;
import io.effectivelyonce.postgres.RefreshableConnectionConfig;
import io.effectivelyonce.sink.DeadLetterConverter;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.OutcomeMetrics;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.StartedSinkTask;
import io.effectivelyonce.sink.config.RedriveOptions;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/** Converts records to requests and passes them to the writer. The receiver doesn't have to be available at the start. */
public final class IdempotentHttpSinkTask extends SinkTask {
    /** Token servers normally respond much faster. */
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(10);

    private Optional<RefreshableConnectionConfig> database = Optional.empty();
    private HttpClientConfig client;
    private HttpSender tokens;
    private ConfiguredCredentials credentials;
    private StartedSinkTask<DeliveryRequest> started;

    @Override
    public void start(Map<String, String> props) {
        HttpSinkConfig config = new HttpSinkConfig(props);
        ConfigWarnings.log(config, props);
        ErrorTolerance tolerance = ErrorTolerance.of(props, context);
        OutcomeMetrics outcomes = new OutcomeMetrics();
        TaskMetrics metrics = TaskMetrics.of(context);
        outcomes.showIn(metrics);
        RecordConverter<DeliveryRequest> converter = new RequestConverter(config);
        if (RedriveOptions.isEnabled(props)) {
            converter = new DeadLetterConverter<>(converter);
        }
        database =
                config.deliveryTable().map(table -> new RefreshableConnectionConfig(table.connection(config.name())));
        client = config.client();
        ReceiverConfig receiver = config.receiver();
        tokens = new HttpSender(client, TOKEN_TIMEOUT, TOKEN_TIMEOUT);
        credentials = ConfiguredCredentials.of(config.credentials(), tokens);
        HttpSinkWriter writer = HttpSinkWriter.start(
                config,
                () -> new HttpSender(client, receiver.connectTimeout(), receiver.requestTimeout()),
                credentials,
                database,
                tolerance,
                new DeliveryMetrics(metrics));
        started = new StartedSinkTask<>(context, converter, writer, tolerance, config.limits(), outcomes);
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        started.open(partitions);
    }

    @Override
    public void put(Collection<SinkRecord> records) {
        refreshRefusedCredentials();
        started.put(records);
    }

    private void refreshRefusedCredentials() {
        client.refreshIfRefused(() -> new HttpSinkConfig(context.configs()).clientSettings());
        credentials.refreshIfRefused(() -> new HttpSinkConfig(context.configs()).credentials());
        database.ifPresent(connection -> connection.refreshIfRefused(() -> {
            HttpSinkConfig config = new HttpSinkConfig(context.configs());
            return config.deliveryTable().orElseThrow().connection(config.name());
        }));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> delivered) {
        return started.preCommit(delivered);
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        started.close(partitions);
    }

    @Override
    public void stop() {
        if (started != null) { // Connect also stops a task that failed to start
            started.stop();
            tokens.close();
        }
    }

    @Override
    public String version() {
        return PluginVersion.get();
    }
}
