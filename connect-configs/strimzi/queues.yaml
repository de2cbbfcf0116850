# The dead letter queues (DLQs) of connectors.yaml and copies.yaml. Connect would create them with the brokers' retention period, and a dead letter has the timestamp of its event.
# Set strimzi.io/cluster to the name of your Kafka resource.
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: dead-letters.business
  labels:
    strimzi.io/cluster: my-cluster
spec:
  partitions: 1
  config:
    retention.ms: -1
    retention.bytes: -1
    message.timestamp.type: CreateTime
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: dead-letters.products
  labels:
    strimzi.io/cluster: my-cluster
spec:
  partitions: 1
  config:
    retention.ms: -1
    retention.bytes: -1
    message.timestamp.type: CreateTime
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: dead-letters.tables
  labels:
    strimzi.io/cluster: my-cluster
spec:
  partitions: 1
  config:
    retention.ms: -1
    retention.bytes: -1
    message.timestamp.type: CreateTime
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: dead-letters.indices
  labels:
    strimzi.io/cluster: my-cluster
spec:
  partitions: 1
  config:
    retention.ms: -1
    retention.bytes: -1
    message.timestamp.type: CreateTime
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: dead-letters.emails
  labels:
    strimzi.io/cluster: my-cluster
spec:
  partitions: 1
  config:
    retention.ms: -1
    retention.bytes: -1
    message.timestamp.type: CreateTime
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata:
  name: dead-letters.smtp
  labels:
    strimzi.io/cluster: my-cluster
spec:
  partitions: 1
  config:
    retention.ms: -1
    retention.bytes: -1
    message.timestamp.type: CreateTime
