# Use the CLI's replay instead of this file: docs/reference/deployment.md#strimzi. Strimzi can fail to remove its annotation
# strimzi.io/connector-offsets, and then replays the topic again at the connector's next stop.
# These offsets rewind sink-business to the beginning of its topic, if its spec.alterOffsets refers to this ConfigMap.
apiVersion: v1
kind: ConfigMap
metadata:
  name: sink-business-replay
data:
  offsets.json: |
    {
      "offsets": [
        {"partition": {"kafka_topic": "outbox.event.order", "kafka_partition": 0}, "offset": {"kafka_offset": 0}},
        {"partition": {"kafka_topic": "outbox.event.order", "kafka_partition": 1}, "offset": {"kafka_offset": 0}},
        {"partition": {"kafka_topic": "outbox.event.order", "kafka_partition": 2}, "offset": {"kafka_offset": 0}},
        {"partition": {"kafka_topic": "outbox.event.order", "kafka_partition": 3}, "offset": {"kafka_offset": 0}}
      ]
    }
