# For promtool test rules: what the alerts must and must not conclude from missing series.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: three failed scrapes within ten minutes
    interval: 15s
    input_series:
      - {series: 'up{job="connect", instance="w"}', values: '1x120 0 1x10 0 1x10 0 1x60'}
    alert_rule_test:
      - {eval_time: 40m, alertname: ConnectWorkerDown, exp_alerts: []}

  - name: a worker that is replaced by one with another address
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="old"}', values: '1x5 stale'}
      - {series: 'up{job="connect", instance="new"}', values: '_x7 0 1x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: ConnectWorkerDown, exp_alerts: []}
      - {eval_time: 20m, alertname: ConnectWorkerDown, exp_alerts: []}

  - name: a connector that could not start
    interval: 1m
    input_series:
      - {series: 'effectively_once_state{connector="c", state="failed"}', values: '1x5'}
    alert_rule_test:
      - eval_time: 3m
        alertname: ConnectTaskFailed
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "c has failed, or could not start its tasks"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connecttaskfailed

  - name: a task for whose worker Connect waits five minutes, after a restart of two
    interval: 1m
    input_series:
      - {series: 'kafka_connect_connector_status{connector="c", status="running"}', values: '1x20'}
      - {series: 'kafka_connect_connector_connector_class{connector="c", connector_class="io.debezium.connector.postgresql.PostgresConnector"}', values: '1x20'}
      - {series: 'kafka_connect_connector_task_status{connector="c", task="0", status="running"}', values: '1 stale _x6 1x10'}
    alert_rule_test:
      - {eval_time: 7m, alertname: ConnectTaskFailed, exp_alerts: []}

  - name: a task whose worker only fails its scrapes
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="w"}', values: '0x20'}
      - {series: 'kafka_connect_connector_status{connector="c", status="running"}', values: '1x20'}
      - {series: 'kafka_connect_connector_connector_class{connector="c", connector_class="io.debezium.connector.postgresql.PostgresConnector"}', values: '1x20'}
    alert_rule_test:
      - {eval_time: 20m, alertname: ConnectTaskFailed, exp_alerts: []}

  - name: a standalone worker, which has no group
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="w"}', values: '1x10'}
      - {series: 'kafka_connect_worker_connector_count{job="connect", instance="w"}', values: '1x10'}
    alert_rule_test:
      - {eval_time: 10m, alertname: ConnectRebalancing, exp_alerts: []}

  - name: a worker that is down is not rebalancing
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="w"}', values: '1 0x20'}
      - {series: 'kafka_connect_worker_connector_count{job="connect", instance="w"}', values: '1 stale'}
    alert_rule_test:
      - {eval_time: 6m, alertname: ConnectRebalancing, exp_alerts: []}

  - name: a task that waits for four minutes, and is then deleted
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="w"}', values: '1x10'}
      - {series: 'kafka_connect_plugins_waiting{instance="w", connector="c", task="0"}', values: '1x4 stale'}
    alert_rule_test:
      - {eval_time: 5m, alertname: ServerWaiting, exp_alerts: []}

  - name: a waiting task whose worker dies, and which works on another one
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="w"}', values: '1x3 0x5'}
      - {series: 'kafka_connect_plugins_waiting{instance="w", connector="c", task="0"}', values: '1x3 stale'}
      - {series: 'kafka_connect_plugins_waiting{instance="v", connector="c", task="0"}', values: '_x5 0x5'}
    alert_rule_test:
      - {eval_time: 5m, alertname: ServerWaiting, exp_alerts: []}

  - name: Debezium without its database; not one that streams, takes a snapshot or is paused on another worker
    interval: 1m
    input_series:
      - {series: 'kafka_connect_connector_connector_class{instance="leader", connector="lost", connector_class="io.debezium.connector.postgresql.PostgresConnector"}', values: '1x10'}
      - {series: 'kafka_connect_connector_task_status{instance="u", connector="lost", task="0", status="running"}', values: '1x10'}
      - {series: 'debezium_connected{instance="u", server="lost"}', values: '1x2 0x7'}
      - {series: 'up{job="connect", instance="u"}', values: '1x10'}
      - {series: 'kafka_connect_connector_connector_class{instance="leader", connector="streaming", connector_class="io.debezium.connector.postgresql.PostgresConnector"}', values: '1x10'}
      - {series: 'kafka_connect_connector_task_status{instance="v", connector="streaming", task="0", status="running"}', values: '1x10'}
      - {series: 'debezium_connected{instance="v", server="streaming"}', values: '1x10'}
      - {series: 'kafka_connect_connector_connector_class{instance="leader", connector="copying", connector_class="io.debezium.connector.postgresql.PostgresConnector"}', values: '1x10'}
      - {series: 'kafka_connect_connector_task_status{instance="v", connector="copying", task="0", status="running"}', values: '1x10'}
      - {series: 'debezium_snapshot_running{instance="v", server="copying"}', values: '1x10'}
      - {series: 'kafka_connect_connector_connector_class{instance="leader", connector="paused", connector_class="io.debezium.connector.postgresql.PostgresConnector"}', values: '1x10'}
      - {series: 'kafka_connect_connector_task_status{instance="v", connector="paused", task="0", status="paused"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 9m
        alertname: ServerWaiting
        exp_alerts:
          - exp_labels: {severity: warning, connector: lost, task: 0}
            exp_annotations:
              summary: "lost, task 0, is waiting for its server"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#serverwaiting

  - name: Debezium that starts again and again without a connection; not one that only takes a snapshot
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="u"}', values: '1x12'}
      - {series: 'kafka_connect_connector_connector_class{connector="trying", connector_class="io.debezium.connector.mysql.MySqlConnector"}', values: '1x12'}
      - {series: 'kafka_connect_connector_task_status{instance="u", connector="trying", task="0", status="running"}', values: '1x12'}
      - {series: 'debezium_connected{instance="u", server="trying"}', values: '_ 0 stale 0 0 stale 0 stale 0 0 stale 0 stale'}
      - {series: 'up{job="connect", instance="v"}', values: '1x12'}
      - {series: 'kafka_connect_connector_connector_class{connector="finished", connector_class="io.debezium.connector.postgresql.PostgresConnector"}', values: '1x12'}
      - {series: 'kafka_connect_connector_task_status{instance="v", connector="finished", task="0", status="running"}', values: '1x12'}
      - {series: 'debezium_connected{instance="v", server="finished"}', values: '_ 1 0x10'}
    alert_rule_test:
      - eval_time: 9m
        alertname: ServerWaiting
        exp_alerts:
          - exp_labels: {severity: warning, connector: trying, task: 0}
            exp_annotations:
              summary: "trying, task 0, is waiting for its server"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#serverwaiting

  - name: Debezium that lost MySQL before the first scrape
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="u"}', values: '1x10'}
      - {series: 'kafka_connect_connector_connector_class{connector="lost", connector_class="io.debezium.connector.mysql.MySqlConnector"}', values: '1x10'}
      - {series: 'kafka_connect_connector_task_status{instance="u", connector="lost", task="0", status="running"}', values: '1x10'}
      - {series: 'debezium_connected{instance="u", server="lost"}', values: '0x10'}
      - {series: 'debezium_disconnects_total{instance="u", server="lost"}', values: '1x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: ServerWaiting
        exp_alerts:
          - exp_labels: {severity: warning, connector: lost, task: 0}
            exp_annotations:
              summary: "lost, task 0, is waiting for its server"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#serverwaiting

  - name: a slot whose exporter ends while Prometheus restarts
    interval: 1m
    input_series:
      - {series: 'pg_up{instance="gone"}', values: '1x3'}
      - {series: 'pg_replication_slots_active{instance="gone", database="shop", slot_name="unseen"}', values: '1x3'}
    alert_rule_test:
      - eval_time: 40m
        alertname: ReplicationSlotInactive
        exp_alerts:
          - exp_labels: {severity: warning, database: shop, slot_name: unseen}
            exp_annotations:
              summary: "postgres_exporter or its server is unreachable, so nothing monitors the slot unseen of the database shop"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#replicationslotinactive

  - name: a dropped slot whose exporter fails or gets another address, before or afterwards
    interval: 1m
    input_series:
      - {series: 'pg_up{instance="old"}', values: '1x5 stale'}
      - {series: 'pg_replication_slots_active{instance="old", database="shop", slot_name="dropped"}', values: '1 stale'}
      - {series: 'pg_replication_slots_active{instance="old", database="shop", slot_name="later"}', values: '1x5 stale'}
      - {series: 'pg_up{instance="new"}', values: '_x6 1x35'}
      - {series: 'pg_replication_slots_active{instance="new", database="shop", slot_name="later"}', values: '_x6 1 stale'}
      - {series: 'pg_up{instance="failing"}', values: '1x5 0x35'}
      - {series: 'pg_replication_slots_active{instance="failing", database="crm", slot_name="dropped"}', values: '1 stale'}
    alert_rule_test:
      - {eval_time: 40m, alertname: ReplicationSlotInactive, exp_alerts: []}

  - name: slots whose exporter is gone or has lost its server; not a dropped slot, nor one that a new exporter sees
    interval: 1m
    input_series:
      - {series: 'pg_replication_slots_active{instance="gone", database="shop", slot_name="unseen"}', values: '1 stale'}
      - {series: 'pg_replication_slots_active{instance="gone", database="shop", slot_name="followed"}', values: '1 stale'}
      - {series: 'pg_up{instance="primary"}', values: '1 0x40'}
      - {series: 'pg_replication_slots_active{instance="primary", database="shop", slot_name="copied"}', values: '1 stale'}
      - {series: 'pg_up{instance="standby"}', values: '1x40'}
      - {series: 'pg_replication_slots_active{instance="standby", database="shop", slot_name="copied"}', values: '0x40'}
      - {series: 'pg_replication_slots_active{instance="standby", database="shop", slot_name="dropped"}', values: '0 stale'}
      - {series: 'pg_replication_slots_active{instance="standby", database="shop", slot_name="followed"}', values: '_ 1x40'}
    alert_rule_test:
      - eval_time: 35m
        alertname: ReplicationSlotInactive
        exp_alerts:
          - exp_labels: {severity: warning, database: shop, slot_name: unseen}
            exp_annotations:
              summary: "postgres_exporter or its server is unreachable, so nothing monitors the slot unseen of the database shop"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#replicationslotinactive
          - exp_labels: {severity: warning, database: shop, slot_name: copied}
            exp_annotations:
              summary: "postgres_exporter or its server is unreachable, so nothing monitors the slot copied of the database shop"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#replicationslotinactive

  - name: a worker that crashes again, and counts as many unknown requests as before
    interval: 1m
    input_series:
      - {series: 'process_start_time_seconds{job="connect", instance="w"}', values: '0x20 stale _ 1320x20'}
      - {series: 'kafka_connect_plugins_unknown_total{instance="w", connector="c", task="0", choice="skip"}', values: '1x20 stale _ 1x20'}
    alert_rule_test:
      - {eval_time: 20m, alertname: UnknownRequests, exp_alerts: []}
      - eval_time: 24m
        alertname: UnknownRequests
        exp_alerts:
          - exp_labels: {severity: warning, connector: c, choice: skip}
            exp_annotations:
              summary: "c has requests or emails in doubt (skip)"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#unknownrequests
      - {eval_time: 40m, alertname: UnknownRequests, exp_alerts: []}

  - name: a task that returns to its worker, and counts as many unknown requests as before
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="w"}', values: '1x20 0 0 1x80'}
      - {series: 'kafka_connect_plugins_unknown_total{instance="w", connector="c", task="0", choice="skip"}', values: '1x20 stale _ 1x17 stale _x19 1x40'}
    alert_rule_test:
      # Ten minutes after two failed scrapes, the count is still the old one.
      - {eval_time: 32m, alertname: UnknownRequests, exp_alerts: []}
      - eval_time: 62m
        alertname: UnknownRequests
        exp_alerts:
          - exp_labels: {severity: warning, connector: c, choice: skip}
            exp_annotations:
              summary: "c has requests or emails in doubt (skip)"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#unknownrequests
      - {eval_time: 80m, alertname: UnknownRequests, exp_alerts: []}
