package io.effectivelyonce.sink.task;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Derives the size of the records in Kafka from the metrics of the task's consumer. The records themselves don't show
 * that if a transform has removed most of their contents, such as the envelope of a change event.
 */
final class FetchedRecordSize {
    private final String clientId;

    /** Has the consumer's MBean, or nothing if the worker doesn't publish it. Null before the first call. */
    private List<ObjectName> consumer;

    private double bytes;
    private double records;
    private long average;

    /** An instance must be created on the task's thread. */
    FetchedRecordSize(Map<String, String> props) {
        this.clientId = ConsumerLead.clientId(props);
    }

    /** Returns the average uncompressed size in the last fetch that was read to its end, or 0 if that is unknown. */
    long average() {
        try {
            MBeanServer server = ManagementFactory.getPlatformMBeanServer();
            if (consumer == null) {
                ObjectName pattern = new ObjectName("kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*");
                consumer = server.queryNames(pattern, null).stream()
                        .filter(name -> ConsumerLead.has(name, "client-id", clientId))
                        .toList();
            }
            if (!consumer.isEmpty()
                    && server.getAttribute(consumer.get(0), "records-consumed-total") instanceof Double allRecords
                    && allRecords > records
                    && server.getAttribute(consumer.get(0), "bytes-consumed-total") instanceof Double allBytes) {
                average = Math.round((allBytes - bytes) / (allRecords - records));
                bytes = allBytes;
                records = allRecords;
            }
            return average;
        } catch (JMException e) {
            return average; // The consumer registers its MBean anew whenever it adds a metric.
        }
    }
}
