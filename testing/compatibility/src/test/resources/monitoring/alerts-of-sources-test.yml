# For promtool test rules: the alerts for sources and their replication slots.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: a paused and a stopped source; not a running one, nor a sink
    interval: 1m
    input_series:
      - {series: 'kafka_connect_connector_status{connector="p", status="paused"}', values: '1x20'}
      - {series: 'kafka_connect_connector_connector_type{connector="p", connector_type="source"}', values: '1x20'}
      - {series: 'kafka_connect_connector_status{connector="s", status="stopped"}', values: '1x20'}
      - {series: 'kafka_connect_connector_connector_type{connector="s", connector_type="source"}', values: '1x20'}
      - {series: 'kafka_connect_connector_status{connector="r", status="running"}', values: '1x20'}
      - {series: 'kafka_connect_connector_connector_type{connector="r", connector_type="source"}', values: '1x20'}
      - {series: 'kafka_connect_connector_status{connector="k", status="paused"}', values: '1x20'}
      - {series: 'kafka_connect_connector_connector_type{connector="k", connector_type="sink"}', values: '1x20'}
    alert_rule_test:
      - {eval_time: 14m, alertname: SourceStopped, exp_alerts: []}
      - eval_time: 16m
        alertname: SourceStopped
        exp_alerts:
          - exp_labels: {severity: warning, connector: p}
            exp_annotations:
              summary: "p is paused or stopped, and has published nothing for 15 minutes"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#sourcestopped
          - exp_labels: {severity: warning, connector: s}
            exp_annotations:
              summary: "s is paused or stopped, and has published nothing for 15 minutes"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#sourcestopped

  - name: a slot that stays behind; not one that catches up, nor that of a standby
    interval: 1m
    input_series:
      - {series: 'pg_replication_slots_pg_wal_lsn_diff{instance="d", database="shop", slot_name="late"}', values: '2147483648x20'}
      - {series: 'pg_replication_slots_pg_wal_lsn_diff{instance="d", database="shop", slot_name="busy"}', values: '2147483648x5 100x15'}
      - {series: 'pg_replication_slots_pg_wal_lsn_diff{instance="d", slot_name="standby"}', values: '2147483648x20'}
    alert_rule_test:
      - {eval_time: 9m, alertname: ReplicationSlotBehind, exp_alerts: []}
      - eval_time: 11m
        alertname: ReplicationSlotBehind
        exp_alerts:
          - exp_labels: {severity: critical, instance: d, slot_name: late}
            exp_annotations:
              summary: "The slot late keeps 2GiB of WAL on d"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#replicationslotbehind

  - name: the slot of a deleted connector; not the copy of an active slot on a standby
    interval: 1m
    input_series:
      - {series: 'pg_replication_slots_active{instance="d", database="shop", slot_name="left"}', values: '0x40'}
      - {series: 'pg_replication_slots_active{instance="d", database="shop", slot_name="read"}', values: '1x40'}
      - {series: 'pg_replication_slots_active{instance="e", database="shop", slot_name="read"}', values: '0x40'}
    alert_rule_test:
      - {eval_time: 29m, alertname: ReplicationSlotInactive, exp_alerts: []}
      - eval_time: 31m
        alertname: ReplicationSlotInactive
        exp_alerts:
          - exp_labels: {severity: warning, database: shop, slot_name: left}
            exp_annotations:
              summary: "Nothing reads the slot left of the database shop"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#replicationslotinactive
