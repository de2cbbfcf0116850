package io.effectivelyonce.core.metrics;

import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exports metrics as MBeans {@code io.effectivelyonce:type=plugins,connector=C,task=N}, with the same attributes and
 * tags that a newer worker exports.
 */
final class JmxMetricsExporter implements MetricsExporter {
    private static final Logger LOG = LoggerFactory.getLogger(JmxMetricsExporter.class);

    /**
     * This map has the registered MBeans of all tasks. It must be locked while an MBean is registered or unregistered.
     */
    private static final Map<ObjectName, Bean> REGISTERED = new HashMap<>();

    private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    private final String prefix;
    private final Map<ObjectName, Bean> beans = new ConcurrentHashMap<>();

    JmxMetricsExporter(String connector, String task) {
        this.prefix = "io.effectivelyonce:type=plugins,connector=" + quoted(connector) + ",task=" + quoted(task);
    }

    /** Quotes only where JMX requires it, because the quotes would appear in the labels of dashboards. */
    private static String quoted(String value) {
        return value.isEmpty() || value.matches("(?s).*[,=:\"*?\\n].*") ? ObjectName.quote(value) : value;
    }

    @Override
    public void add(Metric metric, String label, Supplier<? extends Number> value) {
        try {
            ObjectName name =
                    new ObjectName(metric.tag().isEmpty() ? prefix : prefix + "," + metric.tag() + "=" + quoted(label));
            bean(name).attributes.put(metric.name(), new Gauge(metric, value));
        } catch (JMException e) {
            LOG.warn("The metric {} can't be registered with JMX: {}", metric.name(), e.toString());
        }
    }

    /**
     * Returns the MBean of this name. Replaces one that is already registered, because it belongs to an earlier run of
     * the task that has not ended yet.
     */
    private Bean bean(ObjectName name) throws JMException {
        Bean known = beans.get(name);
        if (known != null) {
            return known;
        }
        Bean bean = new Bean();
        synchronized (REGISTERED) {
            if (server.isRegistered(name)) {
                server.unregisterMBean(name);
            }
            server.registerMBean(bean, name);
            REGISTERED.put(name, bean);
        }
        beans.put(name, bean);
        return bean;
    }

    @Override
    public void close() {
        synchronized (REGISTERED) {
            beans.forEach((name, bean) -> {
                // An MBean that a later run of the task has replaced stays registered.
                if (REGISTERED.remove(name, bean)) {
                    unregister(name);
                }
            });
        }
        beans.clear();
    }

    private void unregister(ObjectName name) {
        try {
            server.unregisterMBean(name);
        } catch (JMException e) {
            LOG.debug("The MBean {} is gone already.", name);
        }
    }

    private record Gauge(Metric metric, Supplier<? extends Number> value) {}

    private static final class Bean implements DynamicMBean {
        private final Map<String, Gauge> attributes = new ConcurrentHashMap<>();

        @Override
        public Object getAttribute(String attribute) throws AttributeNotFoundException {
            Gauge gauge = attributes.get(attribute);
            if (gauge == null) {
                throw new AttributeNotFoundException(attribute);
            }
            return gauge.value().get();
        }

        @Override
        public AttributeList getAttributes(String[] names) {
            AttributeList found = new AttributeList();
            for (String name : names) {
                Gauge gauge = attributes.get(name);
                if (gauge != null) {
                    found.add(new Attribute(name, gauge.value().get()));
                }
            }
            return found;
        }

        @Override
        public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
            throw new AttributeNotFoundException(attribute.getName() + " can only be read");
        }

        @Override
        public AttributeList setAttributes(AttributeList wanted) {
            return new AttributeList();
        }

        @Override
        public Object invoke(String action, Object[] arguments, String[] signature) {
            throw new UnsupportedOperationException(action);
        }

        @Override
        public MBeanInfo getMBeanInfo() {
            MBeanAttributeInfo[] infos = new TreeMap<>(attributes)
                    .values().stream()
                            .map(gauge -> new MBeanAttributeInfo(
                                    gauge.metric().name(),
                                    Number.class.getName(),
                                    gauge.metric().description(),
                                    /* isReadable= */ true,
                                    /* isWritable= */ false,
                                    /* isIs= */ false))
                            .toArray(MBeanAttributeInfo[]::new);
            return new MBeanInfo(Bean.class.getName(), "Metrics of a task", infos, null, null, null);
        }
    }
}
