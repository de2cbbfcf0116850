package io.effectivelyonce.debezium;

import io.debezium.config.CommonConnectorConfig;
import io.debezium.pipeline.ChangeEventSourceCoordinator;
import io.debezium.pipeline.EventDispatcher;
import io.debezium.pipeline.signal.actions.SignalAction;
import io.debezium.pipeline.signal.actions.SignalActionProvider;
import io.debezium.pipeline.spi.Partition;
import io.debezium.spi.schema.DataCollectionId;
import java.util.Map;

/**
 * Registers a task's coordinator as a bean, so that the snapshot mode can find it. Debezium passes the coordinator only
 * to signal action providers, so this class is such a provider, although it has no actions.
 */
public final class CoordinatorRegistration implements SignalActionProvider {
    static final String BEAN = "io.effectivelyonce.debezium.coordinator";

    /** Debezium creates an instance before a task streams, whatever its snapshot mode. */
    public CoordinatorRegistration() {}

    @Override
    public <P extends Partition> Map<String, SignalAction<P>> createActions(
            EventDispatcher<P, ? extends DataCollectionId> dispatcher,
            ChangeEventSourceCoordinator<P, ?> coordinator,
            CommonConnectorConfig config) {
        try {
            config.getBeanRegistry().add(BEAN, coordinator);
        } catch (LinkageError e) {
            // Debezium 2.4 has no beans. Only a connector with our mode may fail for that, and the mode sees to it.
        }
        return Map.of();
    }
}
