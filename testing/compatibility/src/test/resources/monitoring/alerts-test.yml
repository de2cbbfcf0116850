# For promtool test rules: each alert in a case in which it must fire, and in one in which it must not.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: a worker that is down for two minutes
    interval: 1m
    input_series:
      - {series: 'up{job="connect", instance="w"}', values: '1 1 0 0 0 0'}
    alert_rule_test:
      - {eval_time: 3m, alertname: ConnectWorkerDown, exp_alerts: []}
      - eval_time: 5m
        alertname: ConnectWorkerDown
        exp_alerts:
          - exp_labels: {severity: critical, job: connect, instance: w}
            exp_annotations:
              summary: "The worker w is not responding"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connectworkerdown

  - name: a failed task, on the second of two workers
    interval: 1m
    input_series:
      - {series: 'kafka_connect_worker_connector_failed_task_count{connector="c", instance="v"}', values: '0 0 0 0 0 0'}
      - {series: 'kafka_connect_worker_connector_failed_task_count{connector="c", instance="w"}', values: '0 0 1 1 1 1'}
    alert_rule_test:
      - {eval_time: 3m, alertname: ConnectTaskFailed, exp_alerts: []}
      - eval_time: 5m
        alertname: ConnectTaskFailed
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "1 task(s) of c have failed"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connecttaskfailed

  - name: a rejected record; ten minutes later it is history
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="rejected"}', values: '0 0 0 1 1x20'}
    alert_rule_test:
      - {eval_time: 2m, alertname: DeadLetters, exp_alerts: []}
      - eval_time: 4m
        alertname: DeadLetters
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "c rejected records"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#deadletters

  - name: silent again
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="rejected"}', values: '0 0 0 1 1x20'}
    alert_rule_test:
      - {eval_time: 20m, alertname: DeadLetters, exp_alerts: []}

  - name: a task whose first scrape has a rejected record already
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="rejected"}', values: '_ _ _ 1 1x5'}
    alert_rule_test:
      - {eval_time: 2m, alertname: DeadLetters, exp_alerts: []}
      - eval_time: 4m
        alertname: DeadLetters
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "c rejected records"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#deadletters

  - name: a record that the converter could not read
    interval: 1m
    input_series:
      - {series: 'kafka_connect_task_error_total_records_skipped{connector="c", task="0"}', values: '0 0 0 2 2x5'}
    alert_rule_test:
      - {eval_time: 2m, alertname: DeadLetters, exp_alerts: []}
      - eval_time: 4m
        alertname: DeadLetters
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "c rejected records"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#deadletters

  - name: a request of which nobody knows whether it was done
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_unknown_total{connector="c", task="0", choice="skip"}', values: '_ _ _ 1 1x20'}
    alert_rule_test:
      - {eval_time: 2m, alertname: UnknownRequests, exp_alerts: []}
      - eval_time: 4m
        alertname: UnknownRequests
        exp_alerts:
          - exp_labels: {severity: warning, connector: c, choice: skip}
            exp_annotations:
              summary: "c has requests or emails in doubt (skip)"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#unknownrequests
      - {eval_time: 20m, alertname: UnknownRequests, exp_alerts: []}

  - name: lag in Kafka while nothing gets through
    interval: 1m
    input_series:
      - {series: 'kafka_consumer_fetch_manager_records_lag{connector="c", task="0", topic="a_b", partition="0"}', values: '100x30'}
      - {series: 'kafka_connect_plugins_watermark_lag{connector="c", task="0"}', values: '0x30'}
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="applied"}', values: '5 10x29'}
    alert_rule_test:
      - {eval_time: 14m, alertname: SinkStalled, exp_alerts: []}
      - eval_time: 18m
        alertname: SinkStalled
        exp_alerts:
          - exp_labels: {severity: critical, connector: c, task: 0}
            exp_annotations:
              summary: "c, task 0, cannot write its records"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#sinkstalled

  - name: records in the task that get no outcome
    interval: 1m
    input_series:
      - {series: 'kafka_consumer_fetch_manager_records_lag{connector="c", task="0", topic="a_b", partition="0"}', values: '0x30'}
      - {series: 'kafka_connect_plugins_watermark_lag{connector="c", task="0"}', values: '7x30'}
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="applied"}', values: '5 10x29'}
    alert_rule_test:
      - {eval_time: 14m, alertname: SinkStalled, exp_alerts: []}
      - eval_time: 18m
        alertname: SinkStalled
        exp_alerts:
          - exp_labels: {severity: critical, connector: c, task: 0}
            exp_annotations:
              summary: "c, task 0, cannot write its records"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#sinkstalled

  - name: lag that is being worked off
    interval: 1m
    input_series:
      - {series: 'kafka_consumer_fetch_manager_records_lag{connector="c", task="0", topic="a_b", partition="0"}', values: '100x30'}
      - {series: 'kafka_connect_plugins_watermark_lag{connector="c", task="0"}', values: '5x30'}
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="applied"}', values: '0+5x30'}
    alert_rule_test:
      - {eval_time: 20m, alertname: SinkStalled, exp_alerts: []}

  - name: nothing to do
    interval: 1m
    input_series:
      - {series: 'kafka_consumer_fetch_manager_records_lag{connector="c", task="0", topic="a_b", partition="0"}', values: '0x30'}
      - {series: 'kafka_connect_plugins_watermark_lag{connector="c", task="0"}', values: '0x30'}
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="applied"}', values: '10x30'}
    alert_rule_test:
      - {eval_time: 20m, alertname: SinkStalled, exp_alerts: []}

  - name: a paused task may have lag
    interval: 1m
    input_series:
      - {series: 'kafka_consumer_fetch_manager_records_lag{connector="c", task="0", topic="a_b", partition="0"}', values: '100x30'}
      - {series: 'kafka_connect_plugins_watermark_lag{connector="c", task="0"}', values: '0x30'}
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="applied"}', values: '10x30'}
      - {series: 'kafka_connect_connector_task_status{connector="c", task="0", status="paused"}', values: '1x30'}
    alert_rule_test:
      - {eval_time: 20m, alertname: SinkStalled, exp_alerts: []}

  - name: another sink's lag is not ours to judge
    interval: 1m
    input_series:
      - {series: 'kafka_consumer_fetch_manager_records_lag{connector="other", task="0", topic="a", partition="0"}', values: '100x30'}
    alert_rule_test:
      - {eval_time: 20m, alertname: SinkStalled, exp_alerts: []}

  - name: a database that is out of reach for five minutes
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_waiting{connector="c", task="1"}', values: '0 0 1x10'}
    alert_rule_test:
      - {eval_time: 6m, alertname: ServerWaiting, exp_alerts: []}
      - eval_time: 8m
        alertname: ServerWaiting
        exp_alerts:
          - exp_labels: {severity: warning, connector: c, task: 1}
            exp_annotations:
              summary: "c, task 1, is waiting for its server"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#serverwaiting

  - name: a rebalance that doesn't end
    interval: 1m
    input_series:
      - {series: 'kafka_connect_worker_rebalance_rebalancing{instance="w"}', values: '0 1x10'}
    alert_rule_test:
      - {eval_time: 4m, alertname: ConnectRebalancing, exp_alerts: []}
      - eval_time: 7m
        alertname: ConnectRebalancing
        exp_alerts:
          - exp_labels: {severity: warning, instance: w}
            exp_annotations:
              summary: "The worker w has been rebalancing, or outside its group, for five minutes"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connectrebalancing

  - name: a worker that can't reach its group, and one that could not for a moment
    interval: 1m
    input_series:
      - {series: 'kafka_connect_worker_rebalance_rebalancing{instance="v"}', values: '0x20'}
      - {series: 'kafka_connect_coordinator_last_heartbeat_seconds_ago{instance="v"}', values: '2 2 62 122 1x16'}
      - {series: 'kafka_connect_worker_rebalance_rebalancing{instance="w"}', values: '0x20'}
      - {series: 'kafka_connect_coordinator_last_heartbeat_seconds_ago{instance="w"}', values: '2 2 2+60x17'}
    alert_rule_test:
      - {eval_time: 7m, alertname: ConnectRebalancing, exp_alerts: []}
      - eval_time: 9m
        alertname: ConnectRebalancing
        exp_alerts:
          - exp_labels: {severity: warning, instance: w}
            exp_annotations:
              summary: "The worker w has been rebalancing, or outside its group, for five minutes"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connectrebalancing

  - name: rebalances again and again; a rolling restart is not that
    interval: 1m
    input_series:
      - {series: 'kafka_connect_worker_rebalance_completed_rebalances_total{instance="w"}', values: '0+0.1x60 6+1x60'}
    alert_rule_test:
      - {eval_time: 60m, alertname: ConnectRebalancesOften, exp_alerts: []}
      - eval_time: 120m
        alertname: ConnectRebalancesOften
        exp_alerts:
          - exp_labels: {severity: warning, instance: w}
            exp_annotations:
              summary: "The worker w has rebalanced 59 times within an hour"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connectrebalancesoften

  - name: a replay
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="duplicate"}', values: '0x10 0+50x20'}
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="applied"}', values: '0+10x30'}
    alert_rule_test:
      - {eval_time: 9m, alertname: DuplicatesJump, exp_alerts: []}
      - eval_time: 25m
        alertname: DuplicatesJump
        exp_alerts:
          - exp_labels: {severity: info, connector: c}
            exp_annotations:
              summary: "Most records that c reads are duplicates, as during a replay"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#duplicatesjump

  - name: some duplicates after a crash
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="duplicate"}', values: '0x10 0+9x20'}
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="applied"}', values: '0+10x30'}
    alert_rule_test:
      - {eval_time: 25m, alertname: DuplicatesJump, exp_alerts: []}

  - name: versions that begin anew
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="stale"}', values: '0x30 0+10x60'}
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="applied"}', values: '0+10x30 300x60'}
    alert_rule_test:
      - {eval_time: 29m, alertname: NearlyEverythingStale, exp_alerts: []}
      - eval_time: 80m
        alertname: NearlyEverythingStale
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "Nearly every record of c is stale; the target may no longer receive updates"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#nearlyeverythingstale

  - name: some stale versions among new ones
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="stale"}', values: '0+10x90'}
      - {series: 'kafka_connect_plugins_records_total{connector="c", task="0", outcome="applied"}', values: '0+10x90'}
    alert_rule_test:
      - {eval_time: 80m, alertname: NearlyEverythingStale, exp_alerts: []}

  - name: a sink that got records from before what it remembers
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_too_old_total{connector="c", task="0"}', values: '_ _ _ 5x20'}
      - {series: 'kafka_connect_plugins_too_old_total{connector="other", task="0"}', values: '0x23'}
    alert_rule_test:
      - eval_time: 4m
        alertname: TooOldRecords
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "c received records outside its deduplication window"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#toooldrecords
      - {eval_time: 20m, alertname: TooOldRecords, exp_alerts: []}

  - name: a sink that takes new events of a recreated topic for old ones
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_reused_offsets_total{connector="c", task="0"}', values: '_ _ _ 5x20'}
      - {series: 'kafka_connect_plugins_reused_offsets_total{connector="other", task="0"}', values: '0x23'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ReusedOffsets
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "c is dropping new events because their offsets were reused"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#reusedoffsets
      - {eval_time: 20m, alertname: ReusedOffsets, exp_alerts: []}

  - name: changes with equal versions, before the first scrape and later
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_conflicting_versions_total{connector="c", task="0"}', values: '_ _ _ 5x15 6x4'}
      - {series: 'kafka_connect_plugins_conflicting_versions_total{connector="other", task="0"}', values: '0x23'}
    alert_rule_test:
      - eval_time: 4m
        alertname: ConflictingVersions
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "c is dropping changes that reuse an earlier version"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#conflictingversions
      - {eval_time: 16m, alertname: ConflictingVersions, exp_alerts: []}
      - eval_time: 22m
        alertname: ConflictingVersions
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "c is dropping changes that reuse an earlier version"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#conflictingversions

  - name: an outbox that keeps up, and then falls behind
    interval: 1m
    input_series:
      - {series: 'kafka_connect_plugins_oldest_unpublished_age_ms{connector="c", task="0"}', values: '40x10 70000+60000x10'}
    alert_rule_test:
      - {eval_time: 14m, alertname: OutboxBacklog, exp_alerts: []}
      - eval_time: 18m
        alertname: OutboxBacklog
        exp_alerts:
          - exp_labels: {severity: critical, connector: c}
            exp_annotations:
              summary: "Rows have been waiting for more than a minute in the outbox of c"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#outboxbacklog
