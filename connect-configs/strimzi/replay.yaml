# Sends sink-business back to the beginning of its topic: every event is delivered again, and none has its effect again.
# Used by KafkaConnector sink-business while it is stopped: docs/reference/deployment.md#strimzi.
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
