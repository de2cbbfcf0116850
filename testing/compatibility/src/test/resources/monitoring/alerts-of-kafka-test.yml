# For promtool test rules: the alerts about what Kafka forgets or holds back.
rule_files: [alerts.yml]
evaluation_interval: 5m
tests:
  - name: a running task loses records
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_lost_records_total{connector="c", task="0"}', values: '0x9 3x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: RecordsLost, exp_alerts: []}
      - eval_time: 15m
        alertname: RecordsLost
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "Kafka has removed records that c had not read"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#recordslost

  - name: a resumed task has lost records before its first scrape
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_lost_records_total{connector="c", task="0"}', values: '_x10 3x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: RecordsLost, exp_alerts: []}
      - eval_time: 15m
        alertname: RecordsLost
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "Kafka has removed records that c had not read"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#recordslost

  - name: status sees the loss of a stopped sink
    interval: 1m
    input_series:
      - {series: 'effectively_once_needs_attention{connector="c", kind="lost"}', values: '_x10 1x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: RecordsLost, exp_alerts: []}
      - eval_time: 15m
        alertname: RecordsLost
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "Kafka has removed records that c had not read"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#recordslost

  - name: a record of five days waits; one of three days, and an old event that passes, are harmless
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_pending_record_age_ms{connector="c", task="0"}', values: '432000000x30'}
      - {series: 'kafka_connect_plugins_pending_record_age_ms{connector="young", task="0"}', values: '259200000x30'}
      - {series: 'kafka_connect_plugins_pending_record_age_ms{connector="passing", task="0"}', values: '0x14 864000000x5 0x10'}
    alert_rule_test:
      - {eval_time: 10m, alertname: UnreadRecordsExpire, exp_alerts: []}
      - eval_time: 20m
        alertname: UnreadRecordsExpire
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "Kafka may remove unread records of c in 2d 0h 0m 0s"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#unreadrecordsexpire

  - name: status knows the time left
    interval: 1m
    input_series:
      - {series: 'effectively_once_needs_attention{connector="c", kind="expires"}', values: '1x30'}
      - {series: 'effectively_once_retention_left_seconds{connector="c"}', values: '3600x30'}
      - {series: 'effectively_once_retention_left_seconds{connector="far"}', values: '600000x30'}
    alert_rule_test:
      - {eval_time: 10m, alertname: UnreadRecordsExpire, exp_alerts: []}
      - eval_time: 20m
        alertname: UnreadRecordsExpire
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "Kafka may remove unread records of c in 1h 0m 0s"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#unreadrecordsexpire

  - name: a sink that is stopped for three days; not a running one, nor a source
    interval: 5m
    input_series:
      - {series: 'kafka_connect_connector_status{connector="c", status="stopped"}', values: '1x900'}
      - {series: 'kafka_connect_connector_connector_type{connector="c", connector_type="sink"}', values: '1x900'}
      - {series: 'kafka_connect_connector_status{connector="r", status="running"}', values: '1x900'}
      - {series: 'kafka_connect_connector_connector_type{connector="r", connector_type="sink"}', values: '1x900'}
      - {series: 'kafka_connect_connector_status{connector="s", status="stopped"}', values: '1x900'}
      - {series: 'kafka_connect_connector_connector_type{connector="s", connector_type="source"}', values: '1x900'}
    alert_rule_test:
      - {eval_time: 71h, alertname: SinkStoppedTooLong, exp_alerts: []}
      - eval_time: 73h
        alertname: SinkStoppedTooLong
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "c has read nothing for three days; by default its records and offsets expire in four more"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#sinkstoppedtoolong

  - name: a hanging transaction
    interval: 1m
    input_series:
      - {series: 'effectively_once_needs_attention{connector="c", kind="transaction"}', values: '1x20'}
    alert_rule_test:
      - {eval_time: 0m, alertname: HangingTransaction, exp_alerts: []}
      - eval_time: 10m
        alertname: HangingTransaction
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "c is blocked by a hanging transaction"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#hangingtransaction

  - name: a queue that loses letters
    interval: 1m
    input_series:
      - {series: 'effectively_once_needs_attention{connector="c", kind="queue"}', values: '_x10 1x20'}
      - {series: 'effectively_once_needs_attention{connector="c", kind="rejected"}', values: '1x30'}
    alert_rule_test:
      - {eval_time: 5m, alertname: DeadLettersExpire, exp_alerts: []}
      - eval_time: 15m
        alertname: DeadLettersExpire
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "The DLQ of c has lost dead letters, or can lose them"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#deadlettersexpire

  - name: dead letters that stay open
    interval: 1m
    input_series:
      - {series: 'effectively_once_needs_attention{connector="c", kind="queue"}', values: '1x60'}
      - {series: 'effectively_once_needs_attention{connector="c", kind="rejected"}', values: '1x40 stale'}
    alert_rule_test:
      - {eval_time: 10m, alertname: NeedsAttention, exp_alerts: []}
      - eval_time: 35m
        alertname: NeedsAttention
        exp_alerts:
          - exp_labels: {severity: warning, connector: c, kind: rejected}
            exp_annotations:
              summary: 'effectively-once status reports "rejected" for c'
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#needsattention
      - {eval_time: 50m, alertname: NeedsAttention, exp_alerts: []}

  - name: more quarantined rows, after a gap in the metrics
    interval: 1m
    input_series:
      - {series: 'effectively_once_quarantined_rows{connector="c"}', values: '3x9 stale _x9 503x40'}
    alert_rule_test:
      - {eval_time: 9m, alertname: RowsQuarantined, exp_alerts: []}
      - eval_time: 21m
        alertname: RowsQuarantined
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: c has quarantined new outbox rows
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#rowsquarantined
      - {eval_time: 55m, alertname: RowsQuarantined, exp_alerts: []}

  - name: a quarantined row after the quarantine was emptied
    interval: 1m
    input_series:
      - {series: 'effectively_once_quarantined_rows{connector="c"}', values: '500x4 0x4 1x5'}
    alert_rule_test:
      - {eval_time: 8m, alertname: RowsQuarantined, exp_alerts: []}
      - eval_time: 11m
        alertname: RowsQuarantined
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: c has quarantined new outbox rows
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#rowsquarantined

  - name: an expired group
    interval: 1m
    input_series:
      - {series: 'effectively_once_needs_attention{connector="c", kind="offsets"}', values: '_x10 1x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: OffsetsExpired, exp_alerts: []}
      - eval_time: 15m
        alertname: OffsetsExpired
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "c is not running and has no committed offsets"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#offsetsexpired

  - name: status runs for twenty minutes, and then fails
    interval: 1m
    input_series:
      - {series: 'effectively_once_status_time_seconds', values: '0+60x20 stale'}
    alert_rule_test:
      - {eval_time: 25m, alertname: StatusNotRunning, exp_alerts: []}
      - eval_time: 35m
        alertname: StatusNotRunning
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              summary: "effectively-once status has produced no metrics for ten minutes"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#statusnotrunning
