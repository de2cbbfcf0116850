package io.effectivelyonce.http.simulation;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.core.metrics.TaskMetrics;
import io.effectivelyonce.delivery.DeliveryMetrics;
import io.effectivelyonce.delivery.DeliveryWriter;
import io.effectivelyonce.delivery.config.AgeLimits;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.table.SimulatedDatabase;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.HttpSinkOptions;
import io.effectivelyonce.http.request.DeliveryRequest;
import io.effectivelyonce.http.request.RequestConverter;
import io.effectivelyonce.httpcommon.HttpResult;
import io.effectivelyonce.sink.ErrorTolerance;
import io.effectivelyonce.sink.task.AbstractSinkTask;
import io.effectivelyonce.sink.task.SinkOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A task that claims late, as the SMTP sink does. It runs all the code that the two sinks share, with a
 * {@link LateClaimSender} in the place of the mail client.
 */
final class LateClaimTask extends AbstractSinkTask<DeliveryRequest> {
    private final String name;
    private final Scheduler scheduler;
    private final BiConsumer<SimulatedSender.Request, Consumer<HttpResult>> receiver;
    private final SimulatedDatabase database;

    LateClaimTask(
            String name,
            Scheduler scheduler,
            BiConsumer<SimulatedSender.Request, Consumer<HttpResult>> receiver,
            SimulatedDatabase database) {
        super(HttpSinkOptions.INSTANCE);
        this.name = name;
        this.scheduler = scheduler;
        this.receiver = receiver;
        this.database = database;
    }

    @Override
    protected Parts<DeliveryRequest> startParts(
            Map<String, String> props, ErrorTolerance tolerance, TaskMetrics metrics) {
        Config config = new Config(props);
        DeliveryWriter<DeliveryRequest> writer = new DeliveryWriter<>(
                config,
                (thread, log) -> new LateClaimSender(name, scheduler, receiver, thread, log),
                Optional.of(database.connect(
                        name, config.deliveryTable().orElseThrow().resendsRejected())),
                scheduler,
                tolerance,
                new DeliveryMetrics(metrics));
        return new Parts<>(new RequestConverter(new HttpSinkConfig(props)), writer, config.limits(), List.of());
    }

    @Override
    protected void refreshIfRefused(Supplier<Map<String, String>> props) {
        // There are no credentials.
    }

    private static final class Config extends DeliveryConfig {
        Config(Map<String, String> props) {
            super(HttpSinkOptions.INSTANCE.parse(props), "late");
        }

        @Override
        public boolean claimsLate() {
            return true;
        }

        @Override
        protected SinkOptions options() {
            return HttpSinkOptions.INSTANCE;
        }

        @Override
        public boolean reliesOnKeys() {
            return false;
        }

        @Override
        public Duration keyWindow() {
            return Duration.ZERO;
        }

        @Override
        public Duration requestTimeout() {
            return Setup.TIMEOUT;
        }

        @Override
        public Duration lease() {
            return SEND_WITHIN.plus(RECORD_WITHIN);
        }

        @Override
        public Duration maxRequestedPause() {
            return Duration.ZERO;
        }

        @Override
        public AgeLimits ageLimits() {
            return ageLimits(Optional.empty(), "");
        }

        @Override
        protected List<String> responseFields() {
            return List.of();
        }
    }
}
