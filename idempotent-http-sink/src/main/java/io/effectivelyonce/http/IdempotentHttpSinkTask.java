package io.effectivelyonce.http;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.memory.MemoryPool;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.delivery.DeliveryMetrics;
import io.effectivelyonce.delivery.DeliveryWriter;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.HttpSinkOptions;
import io.effectivelyonce.http.credentials.ConfiguredCredentials;
import io.effectivelyonce.http.delivery.RequestSender;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.http.request.RequestConverter;
import io.effectivelyonce.httpcommon.AsyncSender;
import io.effectivelyonce.httpcommon.HttpClientConfig;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.task.AbstractSinkTask;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Converts records to requests and hands them to the writer. The endpoint doesn't have to be available at startup. */
public final class IdempotentHttpSinkTask extends AbstractSinkTask<DeliveryRequest> {
    /** Token servers normally respond much faster. */
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(10);

    private static final MemoryPool MEMORY = MemoryPool.forPlugin();

    private final Environment environment;
    private final MemoryPool memory;
    private Optional<RefreshableConnectionConfig> database = Optional.empty();
    private HttpClientConfig client;
    private AsyncSender tokens;
    private ConfiguredCredentials credentials;

    public IdempotentHttpSinkTask() {
        this(Environment.SYSTEM, MEMORY);
    }

    /** Creates a task for a simulation. It shares no memory, so that other runs in the JVM don't affect it. */
    public IdempotentHttpSinkTask(Environment environment) {
        this(environment, MemoryPool.forPlugin());
    }

    private IdempotentHttpSinkTask(Environment environment, MemoryPool memory) {
        super(HttpSinkOptions.INSTANCE);
        this.environment = environment;
        this.memory = memory;
    }

    @Override
    protected Parts<DeliveryRequest> startParts(
            Map<String, String> props, ErrorTolerance tolerance, TaskMetrics metrics) {
        HttpSinkConfig config = new HttpSinkConfig(props, purpose());
        RecordConverter<DeliveryRequest> converter = new RequestConverter(config);
        database =
                config.deliveryTable().map(table -> new RefreshableConnectionConfig(table.connection(config.name())));
        client = config.client();

        tokens = environment.newSender(client, TOKEN_TIMEOUT, TOKEN_TIMEOUT);
        credentials = ConfiguredCredentials.of(config.credentials(), tokens);
        AsyncSender http = environment.newSender(client, config.connectTimeout(), config.requestTimeout());
        Scheduler scheduler = environment.scheduler();
        DeliveryMetrics measured = new DeliveryMetrics(metrics);
        DeliveryWriter<DeliveryRequest> writer = new DeliveryWriter<>(
                config,
                (thread, store) -> new RequestSender(config, http, credentials, thread, measured, scheduler),
                database.map(connection -> environment.newTableConnection(
                        config, connection, earlierRecords(props, DeliveryOptions.CREATE))),
                scheduler,
                tolerance,
                measured);
        return new Parts<>(converter, writer, config.limits().sharing(memory), DeliveryWriter.checks(config, props));
    }

    @Override
    protected void refreshIfRefused(Supplier<Map<String, String>> props) {
        client.refreshIfRefused(() -> new HttpSinkConfig(props.get()).clientSettings());
        credentials.refreshIfRefused(() -> new HttpSinkConfig(props.get()).credentials());
        database.ifPresent(connection -> connection.refreshIfRefused(() -> {
            HttpSinkConfig config = new HttpSinkConfig(props.get());
            return config.deliveryTable().orElseThrow().connection(config.name());
        }));
    }

    @Override
    public void stop() {
        super.stop();
        if (tokens != null) {
            tokens.close();
        }
    }
}
