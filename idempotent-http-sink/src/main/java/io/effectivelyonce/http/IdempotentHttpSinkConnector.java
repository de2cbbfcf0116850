package io.effectivelyonce.http;

import io.effectivelyonce.core.connector.AcceptedOptions;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.delivery.table.LateStart;
import io.effectivelyonce.http.config.HttpSinkConfig;
import io.effectivelyonce.http.config.HttpSinkOptions;
import io.effectivelyonce.sink.task.AbstractSinkConnector;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * Sends each record as one HTTP request, with its event ID as idempotency key, so that a replayed record causes no
 * duplicate side effect. For endpoints without idempotency keys, a database table records which requests were sent.
 *
 * <p>Guarantees: an offset is committed only after its record has an outcome; during an outage of the endpoint all
 * records wait; an invalid record doesn't affect others and is handled by Connect's {@code errors.tolerance}; records
 * with the same key are sent in order.
 */
public final class IdempotentHttpSinkConnector extends AbstractSinkConnector {
    private final Duration stepTimeout;

    public IdempotentHttpSinkConnector() {
        this(ServerCheck.STEP_TIMEOUT);
    }

    /** @param stepTimeout how long a validation waits for each response of a server */
    IdempotentHttpSinkConnector(Duration stepTimeout) {
        super(HttpSinkOptions.INSTANCE, IdempotentHttpSinkTask.class);
        this.stepTimeout = stepTimeout;
    }

    @Override
    protected Map<String, String> serverProblems(AcceptedOptions accepted) {
        return new EndpointValidator(accepted, stepTimeout).problems();
    }

    @Override
    protected void createState(Map<String, String> props, Set<String> topics) {
        HttpSinkConfig config = new HttpSinkConfig(props);
        config.deliveryTable().ifPresent(table -> LateStart.prepare(table, config.name()));
    }
}
