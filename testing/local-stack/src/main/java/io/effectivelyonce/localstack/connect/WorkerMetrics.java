package io.effectivelyonce.localstack.connect;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.AttributeNotFoundException;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanFeatureInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/**
 * Reads the metrics of a worker. The connection is reused, because opening one costs the worker more than a request. It
 * is replaced after the worker was killed and started again.
 */
public final class WorkerMetrics {
    private final int port;
    private Optional<JMXConnector> connector = Optional.empty();

    WorkerMetrics(int port) {
        this.port = port;
    }

    static List<String> jvmOptions(int port) {
        return List.of(
                "-Dcom.sun.management.jmxremote.port=" + port,
                "-Dcom.sun.management.jmxremote.rmi.port=" + port,
                "-Dcom.sun.management.jmxremote.host=127.0.0.1",
                "-Djava.rmi.server.hostname=127.0.0.1",
                "-Dcom.sun.management.jmxremote.authenticate=false",
                "-Dcom.sun.management.jmxremote.ssl=false");
    }

    /**
     * The sum of an attribute over all MBeans whose name matches; 0 if there are none.
     *
     * @param pattern such as {@code kafka.connect:type=plugins,connector=orders,*}
     * @param attribute such as {@code records-total}; MBeans without it are ignored
     * @throws IOException if the worker can't be reached
     */
    public long sum(String pattern, String attribute) throws IOException {
        return query(beans -> sum(beans, pattern, attribute));
    }

    /**
     * The names of the attributes of each MBean whose name matches.
     *
     * @param pattern such as {@code kafka.connect:type=plugins,connector=orders,*}
     * @throws IOException if the worker can't be reached
     */
    public Map<ObjectName, Set<String>> attributes(String pattern) throws IOException {
        return query(beans -> attributes(beans, pattern));
    }

    /** The bytes of heap that the worker uses after a garbage collection. */
    public long liveHeap() throws IOException {
        return query(beans -> {
            MemoryMXBean memory = ManagementFactory.getPlatformMXBean(beans, MemoryMXBean.class);
            memory.gc();
            return memory.getHeapMemoryUsage().getUsed();
        });
    }

    @FunctionalInterface
    private interface Query<T> {
        T run(MBeanServerConnection beans) throws IOException;
    }

    private synchronized <T> T query(Query<T> query) throws IOException {
        if (connector.isPresent()) {
            try {
                return query.run(connector.get().getMBeanServerConnection());
            } catch (IOException e) {
                connector = Optional.empty(); // the worker was stopped
            }
        }
        JMXConnector created = connect();
        connector = Optional.of(created);
        return query.run(created.getMBeanServerConnection());
    }

    @SuppressWarnings("BanJNDI") // the address is that of a process which local-stack has started
    private JMXConnector connect() throws IOException {
        // without this the client would log a warning when the worker is stopped on purpose
        return JMXConnectorFactory.connect(
                new JMXServiceURL("service:jmx:rmi:///jndi/rmi://127.0.0.1:" + port + "/jmxrmi"),
                Map.of("jmx.remote.x.client.connection.check.period", 0L));
    }

    private static long sum(MBeanServerConnection beans, String pattern, String attribute) throws IOException {
        try {
            double sum = 0;
            for (ObjectName name : beans.queryNames(new ObjectName(pattern), null)) {
                sum += value(beans, name, attribute);
            }
            return Math.round(sum);
        } catch (JMException e) {
            throw new IOException("Metric " + attribute + " of " + pattern + " can't be read", e);
        }
    }

    private static Map<ObjectName, Set<String>> attributes(MBeanServerConnection beans, String pattern)
            throws IOException {
        try {
            Map<ObjectName, Set<String>> found = new TreeMap<>();
            for (ObjectName name : beans.queryNames(new ObjectName(pattern), null)) {
                found.put(
                        name,
                        Stream.of(beans.getMBeanInfo(name).getAttributes())
                                .map(MBeanFeatureInfo::getName)
                                .collect(Collectors.toCollection(TreeSet::new)));
            }
            return found;
        } catch (JMException e) {
            throw new IOException("The metrics of " + pattern + " can't be read", e);
        }
    }

    private static double value(MBeanServerConnection beans, ObjectName name, String attribute)
            throws JMException, IOException {
        try {
            return beans.getAttribute(name, attribute) instanceof Number number ? number.doubleValue() : 0;
        } catch (AttributeNotFoundException | InstanceNotFoundException e) {
            // the MBean of another metric, or of a task that ended between the two calls
            return 0;
        }
    }
}
