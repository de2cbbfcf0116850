package io.effectivelyonce.debezium;

import io.debezium.DebeziumException;
import io.debezium.bean.spi.BeanRegistry;
import io.debezium.bean.spi.BeanRegistryAware;
import io.debezium.spi.snapshot.Snapshotter;
import java.sql.SQLException;
import java.util.Map;

/**
 * A snapshot mode that behaves like {@code initial}, except that Debezium resumes at its replication slot unless the
 * server's write-ahead log contains the stored offset's transaction. After a failover or a restore, the offset can
 * point into a part of the log that was lost, and PostgreSQL would skip all new transactions below it.
 *
 * <p>Debezium loads this class for every connector, whatever its mode. So this class uses only Debezium's extension
 * interfaces, and leaves the use of Debezium's internals to other classes.
 *
 * <p>With {@code lsn.flush.mode=connector_and_driver} in place of a transactional heartbeat, the slot can stop
 * advancing after a restart. An offset that was set by hand, or that lacks {@code lsn_commit}, isn't found in the log,
 * so all events since the slot are repeated.
 */
public final class ResumeAtSlotSnapshotter implements Snapshotter, BeanRegistryAware {
    private BeanRegistry beans;

    /** The offset at which streaming will begin. It stays null if the task begins with a snapshot. */
    private StartOffset start;

    /** The offset that the task has read at its start. It stays empty if the task begins with a snapshot. */
    private Map<String, ?> storedOffset = Map.of();

    /** Debezium creates an instance at each start of a task, and each time that the task connects again. */
    public ResumeAtSlotSnapshotter() {}

    @Override
    public String name() {
        return "resume_at_slot";
    }

    /** Debezium configures only the mode that the connector names, and does so before it creates a slot. */
    @Override
    public void configure(Map<String, ?> options) {
        JarVersion.logStart(getClass());
        try {
            StartOffset.requireMethods();
        } catch (LinkageError | NoSuchMethodException e) {
            throw unsupported(e);
        }
    }

    @Override
    public void injectBeanRegistry(BeanRegistry registry) {
        beans = registry;
    }

    /**
     * Debezium asks this after it has checked that the slot reaches the offset, so a lost slot still fails the task.
     */
    @Override
    public boolean shouldSnapshotData(boolean offsetExists, boolean snapshotInProgress) {
        if (!offsetExists || snapshotInProgress) {
            return true;
        }
        try {
            start = new StartOffset(beans);
            storedOffset = start.values();
            start.moveToSlotUnlessInLog();
            return false;
        } catch (SQLException e) {
            // Debezium connects again after an error with this cause.
            throw new DebeziumException("The snapshot mode resume_at_slot could not read the replication slot", e);
        } catch (LinkageError | ClassCastException | ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    /** Debezium asks this several times, and for the last time just before it streams. */
    @Override
    public boolean shouldStream() {
        try {
            Object coordinator = beans.lookupByName(CoordinatorRegistration.BEAN, Object.class);
            if (coordinator != null) {
                OffsetCommitFilter.install(coordinator, storedOffset);
                if (start != null) {
                    start.streamingBegins();
                }
            } else if (!storedOffset.isEmpty()) {
                throw new ReflectiveOperationException("Debezium has not registered its signal actions");
            }
            return true;
        } catch (LinkageError | IllegalArgumentException | ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    /** The connector for PostgreSQL keeps no history of schemas. */
    @Override
    public boolean shouldSnapshotSchema(boolean offsetExists, boolean snapshotInProgress) {
        return false;
    }

    @Override
    public boolean shouldSnapshotOnSchemaError() {
        return false;
    }

    @Override
    public boolean shouldSnapshotOnDataError() {
        return false;
    }

    private static DebeziumException unsupported(Throwable cause) {
        return new DebeziumException(
                "snapshot.mode.custom.name=resume_at_slot is incompatible with the classes of this" + " connector ("
                        + cause + "). It is tested with Debezium's PostgreSQL connector 3.6.0 and 3.8.0: install one of"
                        + " those, or see docs/guides/outbox-debezium.md#choose-how-to-survive-a-failover",
                cause);
    }
}
