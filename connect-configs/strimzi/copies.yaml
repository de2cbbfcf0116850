# The connectors that replicate a table, with the options of the .json files of the same names. Their workers need transactions.yaml.
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaConnector
metadata:
  name: source-tables
  labels:
    # the KafkaConnect that runs it
    strimzi.io/cluster: effectively-once
spec:
  class: io.debezium.connector.postgresql.PostgresConnector
  tasksMax: 1
  # Debezium's task fails if a database outage outlasts its retries
  autoRestart:
    enabled: true
  config:
    exactly.once.support: required
    transaction.boundary: poll
    producer.override.compression.type: lz4
    database.hostname: '${env:POSTGRES_HOST}'
    database.port: '${env:POSTGRES_PORT}'
    database.user: '${env:POSTGRES_USER}'
    database.password: '${env:POSTGRES_PASSWORD}'
    database.sslmode: '${env:POSTGRES_SSLMODE}'
    database.sslfactory: 'org.postgresql.ssl.DefaultJavaSSLFactory'
    database.dbname: shop
    topic.prefix: tables
    plugin.name: pgoutput
    publication.name: tables_publication
    publication.autocreate.mode: filtered
    publish.via.partition.root: true
    slot.name: tables_slot
    snapshot.mode: custom
    snapshot.mode.custom.name: resume_at_slot
    interval.handling.mode: string
    table.include.list: public.orders
    skipped.operations: none
    heartbeat.interval.ms: 10000
    heartbeat.action.query: select pg_logical_emit_message(true, 'heartbeat', '')
    message.prefix.exclude.list: heartbeat
    key.converter: org.apache.kafka.connect.json.JsonConverter
    key.converter.schemas.enable: true
    value.converter: org.apache.kafka.connect.json.JsonConverter
    value.converter.schemas.enable: true
    value.converter.replace.null.with.default: false
    topic.creation.default.partitions: 1
    topic.creation.default.replication.factor: -1
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaConnector
metadata:
  name: sink-tables
  labels:
    # the KafkaConnect that runs it
    strimzi.io/cluster: effectively-once
spec:
  class: io.effectivelyonce.jdbc.DedupeJdbcSinkConnector
  tasksMax: 2
  # no autoRestart: the sink retries during an outage, so a failure requires a manual fix
  listOffsets:
    toConfigMap:
      name: sink-tables-offsets
  config:
    topics: tables.public.orders
    consumer.override.isolation.level: read_committed
    # the source creates each topic with one partition; a sink would create it with the brokers' default
    consumer.override.allow.auto.create.topics: false
    # Kafka's default assignor would assign all topics to one task
    consumer.override.partition.assignment.strategy: 'org.apache.kafka.clients.consumer.RoundRobinAssignor,org.apache.kafka.clients.consumer.RangeAssignor'
    key.converter: io.effectivelyonce.sink.json.ExactJsonConverter
    key.converter.schemas.enable: true
    value.converter: io.effectivelyonce.sink.json.ExactJsonConverter
    value.converter.schemas.enable: true
    transforms: unwrap
    transforms.unwrap.type: io.debezium.transforms.ExtractNewRecordState
    transforms.unwrap.delete.tombstone.handling.mode: tombstone
    transforms.unwrap.predicate: truncate
    transforms.unwrap.negate: true
    predicates: truncate
    predicates.truncate.type: io.effectivelyonce.sink.truncate.IsTruncate
    connection.url: 'jdbc:postgresql://${env:POSTGRES_HOST}:${env:POSTGRES_PORT}/business'
    connection.user: '${env:POSTGRES_USER}'
    connection.password: '${env:POSTGRES_PASSWORD}'
    insert.mode: upsert
    pk.mode: record_key
    delete.enabled: true
    auto.create: true
    auto.evolve: true
    session.replication.role: replica
    foreign.key.wait.ms: 600000
    version.from: offset
    version.column: kafka_offset
    dedupe.mode: none
    offsets.table.create: false
    guard.table.create: false
    errors.tolerance: all
    errors.deadletterqueue.topic.name: 'dead-letters.tables'
    errors.deadletterqueue.topic.replication.factor: -1
    errors.deadletterqueue.context.headers.enable: true
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaConnector
metadata:
  name: sink-indices
  labels:
    # the KafkaConnect that runs it
    strimzi.io/cluster: effectively-once
spec:
  class: io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector
  tasksMax: 2
  # no autoRestart: the sink retries during an outage, so a failure requires a manual fix
  listOffsets:
    toConfigMap:
      name: sink-indices-offsets
  config:
    topics: tables.public.orders
    consumer.override.isolation.level: read_committed
    # the source creates each topic with one partition; a sink would create it with the brokers' default
    consumer.override.allow.auto.create.topics: false
    # Kafka's default assignor would assign all topics to one task
    consumer.override.partition.assignment.strategy: 'org.apache.kafka.clients.consumer.RoundRobinAssignor,org.apache.kafka.clients.consumer.RangeAssignor'
    key.converter: io.effectivelyonce.sink.json.ExactJsonConverter
    key.converter.schemas.enable: true
    value.converter: io.effectivelyonce.sink.json.ExactJsonConverter
    value.converter.schemas.enable: true
    transforms: unwrap
    transforms.unwrap.type: io.debezium.transforms.ExtractNewRecordState
    transforms.unwrap.delete.tombstone.handling.mode: tombstone
    transforms.unwrap.predicate: truncate
    transforms.unwrap.negate: true
    predicates: truncate
    predicates.truncate.type: io.effectivelyonce.sink.truncate.IsTruncate
    connection.url: '${env:ELASTICSEARCH_URL}'
    index.name.format: '${topic.table}'
    document.id.from: key
    version.from: offset
    behavior.on.null.values: delete
    errors.tolerance: all
    errors.deadletterqueue.topic.name: 'dead-letters.indices'
    errors.deadletterqueue.topic.replication.factor: -1
    errors.deadletterqueue.context.headers.enable: true
