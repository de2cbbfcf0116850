# The cases with which RulesIT tests every alert under each Disturbance, with its incident and without it.
#
# A series has two values: the normal one, and the one from the incident on. A value is a number, +N for a rise of N each
# minute, - if the series is absent, or a list of numbers that repeats. A series with one value keeps it. The labels instance
# and job are added: the worker is "worker", and postgres_exporter is "postgres".
#
# minutes: how long the alert may take without a disturbance. RulesIT shortens the waits of days to 40 minutes.
# alone: the incident concerns a whole worker or exporter, so it can't happen together with the others.

always:
  up{job="connect"}: [1]
  process_start_time_seconds: [0]
  kafka_connect_worker_connector_count: [1]
  kafka_connect_worker_rebalance_rebalancing: [0]
  kafka_connect_worker_rebalance_completed_rebalances_total: [3]
  kafka_connect_coordinator_last_heartbeat_seconds_ago: [2]
  effectively_once_status_time_seconds: ['+60']
  up{job="postgres"}: [1]
  pg_up: [1]

cases:
  - name: a worker is down
    alert: {alertname: ConnectWorkerDown, severity: critical, job: connect, instance: worker}
    minutes: 2
    alone: true
    series:
      up{job="connect"}: [1, 0]

  - name: a worker is away one minute in five
    alert: {alertname: ConnectWorkerDown, severity: critical, job: connect, instance: worker}
    minutes: 16
    alone: true
    series:
      up{job="connect"}: [1, [0, 1, 1, 1, 1]]

  - name: a worker keeps restarting between two scrapes
    alert: {alertname: ConnectWorkerDown, severity: critical, job: connect, instance: worker}
    minutes: 5
    alone: true
    series:
      process_start_time_seconds: [0, '+60']

  - name: no worker is a target any more
    alert: {alertname: ConnectWorkerDown, severity: critical, job: connect, instance: worker}
    minutes: 2
    alone: true
    series:
      up{job="connect"}: [1, '-']

  - name: a running task fails
    alert: {alertname: ConnectTaskFailed, severity: critical, connector: failing}
    minutes: 2
    series:
      kafka_connect_worker_connector_failed_task_count{connector="failing"}: [0, 1]

  - name: a connector fails in its own start
    alert: {alertname: ConnectTaskFailed, severity: critical, connector: refusing}
    minutes: 2
    series:
      kafka_connect_connector_status{connector="refusing", status="running"}: [1, '-']
      kafka_connect_connector_status{connector="refusing", status="failed"}: ['-', 1]

  - name: only status knows of a failure
    alert: {alertname: ConnectTaskFailed, severity: critical, connector: secretless}
    minutes: 2
    series:
      effectively_once_state{connector="secretless", state="idle"}: [1, '-']
      effectively_once_state{connector="secretless", state="failed"}: ['-', 1]

  - name: no task of a connector can be built, and a mirror needs none
    alert: {alertname: ConnectTaskFailed, severity: critical, connector: taskless}
    minutes: 8
    series:
      kafka_connect_connector_status{connector="taskless", status="running"}: [1]
      kafka_connect_connector_connector_class{connector="taskless", connector_class="io.effectivelyonce.Sink"}: [1]
      kafka_connect_connector_task_status{connector="taskless", task="0", status="running"}: [1, '-']
      kafka_connect_connector_status{connector="mirror", status="running"}: [1]
      kafka_connect_connector_connector_class{connector="mirror", connector_class="org.apache.kafka.Mirror"}: [1]

  - name: a sink rejects another record
    alert: {alertname: DeadLetters, severity: warning, connector: rejecting}
    minutes: 0
    series:
      kafka_connect_plugins_records_total{connector="rejecting", task="0", outcome="rejected"}: [7, 8]

  - name: a converter refuses another record
    alert: {alertname: DeadLetters, severity: warning, connector: unreadable}
    minutes: 0
    series:
      kafka_connect_task_error_total_records_skipped{connector="unreadable", task="0"}: [7, 8]

  - name: another request has an unknown result
    alert: {alertname: UnknownRequests, severity: warning, connector: doubtful, choice: skip}
    minutes: 0
    series:
      kafka_connect_plugins_unknown_total{connector="doubtful", task="0", choice="skip"}: [7, 8]

  - name: another record is too old
    alert: {alertname: TooOldRecords, severity: warning, connector: forgetful}
    minutes: 0
    series:
      kafka_connect_plugins_too_old_total{connector="forgetful", task="0"}: [7, 8]

  - name: another offset is reused
    alert: {alertname: ReusedOffsets, severity: critical, connector: recreated}
    minutes: 0
    series:
      kafka_connect_plugins_reused_offsets_total{connector="recreated", task="0"}: [7, 8]

  - name: another change has the version of an earlier one
    alert: {alertname: ConflictingVersions, severity: warning, connector: conflicting}
    minutes: 0
    series:
      kafka_connect_plugins_conflicting_versions_total{connector="conflicting", task="0"}: [7, 8]

  - name: a task loses another record
    alert: {alertname: RecordsLost, severity: critical, connector: late}
    minutes: 0
    series:
      kafka_connect_plugins_lost_records_total{connector="late", task="0"}: [7, 8]

  - name: status finds a loss
    alert: {alertname: RecordsLost, severity: critical, connector: overtaken}
    minutes: 0
    series:
      effectively_once_needs_attention{connector="overtaken", kind="lost"}: ['-', 1]

  - name: a task waits at a record of five days
    alert: {alertname: UnreadRecordsExpire, severity: critical, connector: aging}
    minutes: 15
    series:
      kafka_connect_plugins_pending_record_age_ms{connector="aging", task="0"}: [1000, 432000000]

  - name: status finds records that expire
    alert: {alertname: UnreadRecordsExpire, severity: critical, connector: expiring}
    minutes: 15
    series:
      effectively_once_retention_left_seconds{connector="expiring"}: [600000, 3600]
      effectively_once_needs_attention{connector="expiring", kind="expires"}: ['-', 1]

  - name: a sink stays stopped
    alert: {alertname: SinkStoppedTooLong, severity: warning, connector: abandoned}
    minutes: 40
    series:
      kafka_connect_connector_connector_type{connector="abandoned", connector_type="sink"}: [1]
      kafka_connect_connector_status{connector="abandoned", status="running"}: [1, '-']
      kafka_connect_connector_status{connector="abandoned", status="stopped"}: ['-', 1]

  - name: a source stays paused
    alert: {alertname: SourceStopped, severity: warning, connector: paused}
    minutes: 15
    series:
      kafka_connect_connector_connector_type{connector="paused", connector_type="source"}: [1]
      kafka_connect_connector_status{connector="paused", status="running"}: [1, '-']
      kafka_connect_connector_status{connector="paused", status="paused"}: ['-', 1]

  - name: a slot falls behind
    alert: {alertname: ReplicationSlotBehind, severity: critical, instance: postgres, slot_name: behind}
    minutes: 10
    series:
      pg_replication_slots_pg_wal_lsn_diff{database="shop", slot_name="behind"}: [100, 2000000000]

  - name: nothing reads a slot
    alert: {alertname: ReplicationSlotInactive, severity: warning, database: shop, slot_name: unread}
    minutes: 30
    series:
      pg_replication_slots_active{database="shop", slot_name="unread"}: [1, 0]

  - name: postgres_exporter is no target any more
    alert: {alertname: ReplicationSlotInactive, severity: warning, database: shop, slot_name: unseen}
    minutes: 30
    alone: true
    series:
      up{job="postgres"}: [1, '-']
      pg_up: [1, '-']
      pg_replication_slots_active{database="shop", slot_name="unseen"}: [1, '-']

  - name: a transaction hangs
    alert: {alertname: HangingTransaction, severity: critical, connector: blocked}
    minutes: 5
    series:
      effectively_once_needs_attention{connector="blocked", kind="transaction"}: ['-', 1]

  - name: a queue loses dead letters
    alert: {alertname: DeadLettersExpire, severity: warning, connector: leaking}
    minutes: 0
    series:
      effectively_once_needs_attention{connector="leaking", kind="queue"}: ['-', 1]

  - name: the offsets of a sink expire
    alert: {alertname: OffsetsExpired, severity: warning, connector: forgotten}
    minutes: 0
    series:
      effectively_once_needs_attention{connector="forgotten", kind="offsets"}: ['-', 1]

  - name: another row goes to the quarantine
    alert: {alertname: RowsQuarantined, severity: warning, connector: invalid}
    minutes: 0
    series:
      effectively_once_quarantined_rows{connector="invalid"}: [7, 8]

  - name: dead letters stay open
    alert: {alertname: NeedsAttention, severity: warning, connector: open, kind: rejected}
    minutes: 15
    series:
      effectively_once_needs_attention{connector="open", kind="rejected"}: ['-', 1]

  - name: the cron job stops
    alert: {alertname: StatusNotRunning, severity: warning}
    minutes: 10
    alone: true
    series:
      effectively_once_status_time_seconds: ['+60', '+0']

  - name: status fails at each run
    alert: {alertname: StatusNotRunning, severity: warning}
    minutes: 10
    alone: true
    series:
      effectively_once_status_time_seconds: ['+60', '-']

  - name: a sink finishes none of the records that it holds
    alert: {alertname: SinkStalled, severity: critical, connector: holding, task: 0}
    minutes: 15
    series:
      kafka_connect_plugins_watermark_lag{connector="holding", task="0"}: [7]
      kafka_connect_plugins_records_total{connector="holding", task="0", outcome="applied"}: ['+10', '+0']

  - name: a sink reads none of the records in Kafka
    alert: {alertname: SinkStalled, severity: critical, connector: lagging, task: 0}
    minutes: 15
    series:
      kafka_consumer_fetch_manager_records_lag{connector="lagging", task="0", topic="orders", partition="0"}: [100]
      kafka_connect_plugins_watermark_lag{connector="lagging", task="0"}: [0]
      kafka_connect_plugins_records_total{connector="lagging", task="0", outcome="applied"}: ['+10', '+0']

  - name: a sink waits for its server
    alert: {alertname: ServerWaiting, severity: warning, connector: waiting, task: 0}
    minutes: 5
    series:
      kafka_connect_plugins_waiting{connector="waiting", task="0"}: [0, 1]

  - name: Debezium loses its database
    alert: {alertname: ServerWaiting, severity: warning, connector: debezium, task: 0}
    minutes: 5
    series:
      kafka_connect_connector_connector_class{connector="debezium", connector_class="io.debezium.connector.mysql.MySqlConnector"}: [1]
      kafka_connect_connector_task_status{connector="debezium", task="0", status="running"}: [1]
      debezium_connected{server="shop"}: [1, '-']

  - name: an outbox falls behind
    alert: {alertname: OutboxBacklog, severity: critical, connector: backlog}
    minutes: 5
    series:
      kafka_connect_plugins_oldest_unpublished_age_ms{connector="backlog", task="0"}: [40, 70000]

  - name: a key stays held
    alert: {alertname: KeyHeldTooLong, severity: warning, connector: ledger}
    minutes: 5
    series:
      kafka_connect_plugins_oldest_hold_age_ms{connector="ledger", task="0"}: [60000, 3700000]

  - name: a rebalance doesn't end
    alert: {alertname: ConnectRebalancing, severity: warning, job: connect, instance: worker}
    minutes: 5
    alone: true
    series:
      kafka_connect_worker_rebalance_rebalancing: [0, 1]

  - name: a worker loses Kafka
    alert: {alertname: ConnectRebalancing, severity: warning, job: connect, instance: worker}
    minutes: 5
    alone: true
    series:
      kafka_connect_coordinator_last_heartbeat_seconds_ago: [2, 300]

  - name: a worker never joins its group
    alert: {alertname: ConnectRebalancing, severity: warning, job: connect, instance: worker}
    minutes: 5
    alone: true
    series:
      kafka_connect_coordinator_last_heartbeat_seconds_ago: [2, -1]

  - name: a worker starts again and again without Kafka
    alert: {alertname: ConnectRebalancing, severity: warning, job: connect, instance: worker}
    minutes: 5
    alone: true
    series:
      up{job="connect"}: [1, [1, 1, 1, 1, 0]]
      kafka_connect_worker_connector_count: [1, '-']
      kafka_connect_worker_rebalance_rebalancing: [0, '-']
      kafka_connect_coordinator_last_heartbeat_seconds_ago: [2, '-']

  - name: a worker rebalances five times a minute
    alert: {alertname: ConnectRebalancesOften, severity: warning, job: connect, instance: worker}
    minutes: 5
    alone: true
    series:
      kafka_connect_worker_rebalance_completed_rebalances_total: [3, '+5']

  - name: a sink that filters most records gets duplicates
    alert: {alertname: DuplicatesJump, severity: info, connector: replayed}
    minutes: 3
    series:
      kafka_connect_plugins_records_total{connector="replayed", task="0", outcome="duplicate"}: ['+1', '+100']
      kafka_connect_plugins_records_total{connector="replayed", task="0", outcome="applied"}: ['+10']
      kafka_connect_plugins_records_total{connector="replayed", task="0", outcome="filtered"}: ['+1000']

  - name: a sink that filters most records gets only stale ones
    alert: {alertname: NearlyEverythingStale, severity: critical, connector: frozen}
    minutes: 40
    series:
      kafka_connect_plugins_records_total{connector="frozen", task="0", outcome="stale"}: ['+1', '+10']
      kafka_connect_plugins_records_total{connector="frozen", task="0", outcome="applied"}: ['+10', '+0']
      kafka_connect_plugins_records_total{connector="frozen", task="0", outcome="filtered"}: ['+1000']

  # The tests' clock begins in 1970, so claims of more than seven days begin at a negative time.
  - name: the retention of claims becomes too short
    alert: {alertname: ClaimsShorterThanReplay, severity: warning, connector: brief}
    minutes: 15
    series:
      kafka_connect_plugins_claims_horizon_ms{connector="brief", task="0"}: [-700000000, -100000000]

  # A partition needs a positive time, so this incident raises ClaimsShorterThanReplay too.
  - name: an expired partition of claims stays
    alert: {alertname: ExpiredClaimsStay, severity: warning, connector: growing}
    minutes: 40
    series:
      kafka_connect_plugins_claims_horizon_ms{connector="growing", task="0"}: [-700000000, 2000]
      kafka_connect_plugins_claims_oldest_ms{connector="growing", task="0"}: [1000]
