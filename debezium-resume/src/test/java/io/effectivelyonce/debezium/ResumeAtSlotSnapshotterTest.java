package io.effectivelyonce.debezium;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.debezium.bean.DefaultBeanRegistry;
import io.debezium.bean.spi.BeanRegistry;
import io.debezium.connector.postgresql.PostgresConnector;
import io.debezium.spi.snapshot.Snapshotter;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** {@code AbstractResumeAtSlotIT} has the tests on real servers. */
class ResumeAtSlotSnapshotterTest {
    private static final String TESTED = new PostgresConnector().version().replace(".Final", "");

    private final ResumeAtSlotSnapshotter mode = new ResumeAtSlotSnapshotter();

    /** Users have this name in their connectors' options. */
    @Test
    void keepsReleasedName() {
        assertThat(ServiceLoader.load(Snapshotter.class))
                .filteredOn(ResumeAtSlotSnapshotter.class::isInstance)
                .extracting(Snapshotter::name)
                .containsExactly("resume_at_slot");
    }

    @Test
    void takesFirstAndInterruptedSnapshot() {
        assertThat(mode.shouldSnapshotData(false, false)).isTrue();
        assertThat(mode.shouldSnapshotData(true, true)).isTrue();
    }

    @Test
    void refusesMissingBeans() {
        mode.injectBeanRegistry(new DefaultBeanRegistry());

        assertThatThrownBy(() -> mode.shouldSnapshotData(true, false)).hasMessageContaining(TESTED);
    }

    @Test
    void refusesMissingMethod() {
        mode.injectBeanRegistry(new DefaultBeanRegistry() {
            @Override
            public <T> T lookupByName(String name, Class<T> type) {
                throw new NoSuchMethodError("lookupByName");
            }
        });

        assertThatThrownBy(() -> mode.shouldSnapshotData(true, false)).hasMessageContainingAll("lookupByName", TESTED);
    }

    @Test
    void refusesUnknownCoordinator() {
        BeanRegistry beans = new DefaultBeanRegistry();
        beans.add(CoordinatorRegistration.BEAN, new Object());
        mode.injectBeanRegistry(beans);

        assertThatThrownBy(mode::shouldStream).hasMessageContaining(TESTED);
    }
}
