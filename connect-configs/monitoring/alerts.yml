# Alerts for the connectors, their workers and replication slots. Each runbook_url says what the alert means and what to do.
# Names of metrics as jmx-exporter.yml makes them.
#
# A failed scrape ends all series of its target, which would end an alert or restart its wait. Two forms prevent that:
#   x or last_over_time(x[3m]) unless on (instance) up == 1
#     While its target doesn't answer, x keeps its last value. If its task has moved meanwhile, min prefers the better value.
#   x unless x == last_over_time(x[24h] offset 10m)
#     The counter x is new or has changed. increase() misses what was counted before the first scrape or during a long gap.
# A counter that has started again can reach its old value before the next scrape. A third form reports that:
#   x unless x offset 10m and on (instance) up offset 10m == 1
#     The worker answered without the counter x, so its task wasn't running there, and all that x has counted is new.
groups:
  - name: effectively-once
    rules:
      # First, and in the group of the alerts that read it: groups are evaluated in any order.
      # How far back a replay can reach, in milliseconds: retention.ms of the topic that keeps its records longest, and no
      # less than the age of a backup that would be restored. Set your own; here seven days.
      - record: effectively_once:replay_window_ms
        expr: vector(7 * 86400000)

      # The shortest retention.ms of the topics that the sinks read. Set your own; here Kafka's default.
      - record: effectively_once:retention_ms
        expr: vector(168 * 3600000)

      # The findings of effectively-once status, which outlast a failed run or scrape.
      - record: effectively_once:needs_attention
        expr: |
          max by (connector, kind) (effectively_once_needs_attention
            or last_over_time(effectively_once_needs_attention[3m]) unless on () effectively_once_status_time_seconds)

      # The workers that have restarted in the last ten minutes. All of their counts are new, also those that equal the old ones.
      - record: effectively_once:worker_restarted
        expr: process_start_time_seconds{job="connect"} != last_over_time(process_start_time_seconds{job="connect"}[24h] offset 10m)

      # The running tasks of Debezium. A connector's class is exported by the connector's worker, which may be another one.
      - record: effectively_once:debezium_task
        expr: |
          kafka_connect_connector_task_status{status="running"} and on (connector) last_over_time(
            kafka_connect_connector_connector_class{connector_class=~"io.debezium.connector.(postgresql|mysql|mariadb).*"}[30m])

      # A connector of Debezium that doesn't stream, as with snapshot.mode=initial_only. Its metrics stay, and show a connection
      # for a moment at most. The metrics of a connector that tries to connect come and go, or count a disconnect from MySQL.
      - record: effectively_once:debezium_finished
        expr: |
          debezium_connected == 0 and sum_over_time(debezium_connected[24h]) < 3
            and count_over_time(debezium_connected[3m]) >= on (instance) group_left max by (instance) (sum_over_time(up[3m]))
            unless debezium_disconnects_total > 0

      # 1 for a task that waits for its server. Debezium's metrics name no connector, so all of its tasks on a worker count as
      # waiting if fewer of them are connected than run.
      - record: effectively_once:waiting
        expr: |
          kafka_connect_plugins_waiting
            or effectively_once:debezium_task unless on (instance)
              count by (instance) (debezium_connected == 1 or debezium_snapshot_running == 1 or effectively_once:debezium_finished)
                >= count by (instance) (effectively_once:debezium_task)

      # 1 for a replication slot that postgres_exporter sees, and 0 for one that is gone although its server answers.
      # After a restart of Prometheus, an old pg_up lingers for five minutes, so it must be as recent as the slot.
      - record: effectively_once:slot_exists
        expr: |
          0 * last_over_time(pg_replication_slots_active{database!=""}[3m]) + 1
            or 0 * last_over_time(pg_replication_slots_active{database!=""}[24h])
              and on (instance) pg_up == 1 and on (instance) last_over_time(pg_up[3m])

      # -1 for a slot that existed when an exporter last saw its server, unless another exporter has seen it go since.
      - record: effectively_once:known_slot
        expr: -(last_over_time(effectively_once:slot_exists[24h]) == 1) unless on (database, slot_name) effectively_once:slot_exists == 0

      - alert: ConnectWorkerDown
        # The worker doesn't answer, or is away again and again, or keeps restarting, or no worker is a target any more.
        expr: |
          up{job="connect"} == 0
            or resets(up{job="connect"}[30m]) > 2 and avg_over_time(up{job="connect"}[30m]) < 0.95
            or changes(process_start_time_seconds{job="connect"}[30m]) > 2
            or last_over_time(up{job="connect"}[24h]) unless on () up{job="connect"}
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The worker {{ $labels.instance }} is not responding
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connectworkerdown

      - alert: ConnectTaskFailed
        # A worker doesn't count a task that it could not build, and may have no metrics of a connector that could not start.
        # Then status reports the failure, or a running connector has no task. The value is 0 in those cases.
        # A task may be missing for five minutes, because by default Connect waits that long for a worker that has left.
        expr: |
          sum by (connector) (kafka_connect_worker_connector_failed_task_count) > 0
            or 0 * max by (connector) (
              effectively_once_state{state="failed"}
                or kafka_connect_connector_status{status="failed"}
                or kafka_connect_connector_status{status="running"}
                  and on (connector) kafka_connect_connector_connector_class{connector_class=~"io.(effectivelyonce|debezium).*"}
                  unless on (connector) last_over_time(kafka_connect_connector_task_status[6m])
                  unless on () up{job="connect"} == 0
            )
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            {{ if $value }}{{ $value }} task(s) of {{ $labels.connector }} have failed
            {{- else }}{{ $labels.connector }} has failed, or could not start its tasks{{ end }}
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connecttaskfailed

      - alert: DeadLetters
        # rejected by the sink, or not even readable for the converter
        expr: |
          sum by (connector) (increase(kafka_connect_plugins_records_total{outcome="rejected"}[10m])) > 0
            or sum by (connector) (increase(kafka_connect_task_error_total_records_skipped[10m])) > 0
            or sum by (connector) (kafka_connect_plugins_records_total{outcome="rejected"}
              unless kafka_connect_plugins_records_total{outcome="rejected"}
                == last_over_time(kafka_connect_plugins_records_total{outcome="rejected"}[24h] offset 10m)) > 0
            or sum by (connector) (kafka_connect_plugins_records_total{outcome="rejected"} and on (instance) effectively_once:worker_restarted) > 0
            or sum by (connector) (kafka_connect_plugins_records_total{outcome="rejected"}
              unless kafka_connect_plugins_records_total{outcome="rejected"} offset 10m and on (instance) up offset 10m == 1) > 0
            or sum by (connector) (kafka_connect_task_error_total_records_skipped
              unless kafka_connect_task_error_total_records_skipped == last_over_time(kafka_connect_task_error_total_records_skipped[24h] offset 10m)) > 0
            or sum by (connector) (kafka_connect_task_error_total_records_skipped and on (instance) effectively_once:worker_restarted) > 0
            or sum by (connector) (kafka_connect_task_error_total_records_skipped
              unless kafka_connect_task_error_total_records_skipped offset 10m and on (instance) up offset 10m == 1) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }} rejected records'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#deadletters

      - alert: KeyHeldTooLong
        # Set how long the events of one key may wait for a repair; here an hour.
        expr: |
          max by (connector) (kafka_connect_plugins_oldest_hold_age_ms
            or last_over_time(kafka_connect_plugins_oldest_hold_age_ms[3m]) unless on (instance) up == 1) / 1000 > 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }} has had a blocked key for {{ $value | humanizeDuration }}'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#keyheldtoolong

      - alert: UnknownRequests
        expr: |
          sum by (connector, choice) (increase(kafka_connect_plugins_unknown_total[10m])) > 0
            or sum by (connector, choice) (kafka_connect_plugins_unknown_total
              unless kafka_connect_plugins_unknown_total == last_over_time(kafka_connect_plugins_unknown_total[24h] offset 10m)) > 0
            or sum by (connector, choice) (kafka_connect_plugins_unknown_total and on (instance) effectively_once:worker_restarted) > 0
            or sum by (connector, choice) (kafka_connect_plugins_unknown_total
              unless kafka_connect_plugins_unknown_total offset 10m and on (instance) up offset 10m == 1) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }} has requests or emails in doubt ({{ $labels.choice }})'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#unknownrequests

      - alert: TooOldRecords
        expr: |
          sum by (connector) (increase(kafka_connect_plugins_too_old_total[10m])) > 0
            or sum by (connector) (kafka_connect_plugins_too_old_total
              unless kafka_connect_plugins_too_old_total == last_over_time(kafka_connect_plugins_too_old_total[24h] offset 10m)) > 0
            or sum by (connector) (kafka_connect_plugins_too_old_total and on (instance) effectively_once:worker_restarted) > 0
            or sum by (connector) (kafka_connect_plugins_too_old_total
              unless kafka_connect_plugins_too_old_total offset 10m and on (instance) up offset 10m == 1) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }} received records outside its deduplication window'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#toooldrecords

      - alert: ReusedOffsets
        expr: |
          sum by (connector) (increase(kafka_connect_plugins_reused_offsets_total[10m])) > 0
            or sum by (connector) (kafka_connect_plugins_reused_offsets_total
              unless kafka_connect_plugins_reused_offsets_total == last_over_time(kafka_connect_plugins_reused_offsets_total[24h] offset 10m)) > 0
            or sum by (connector) (kafka_connect_plugins_reused_offsets_total and on (instance) effectively_once:worker_restarted) > 0
            or sum by (connector) (kafka_connect_plugins_reused_offsets_total
              unless kafka_connect_plugins_reused_offsets_total offset 10m and on (instance) up offset 10m == 1) > 0
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.connector }} is dropping new events because their offsets were reused'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#reusedoffsets

      - alert: RecordsLost
        expr: |
          sum by (connector) (increase(kafka_connect_plugins_lost_records_total[1h])) > 0
            or sum by (connector) (kafka_connect_plugins_lost_records_total
              unless kafka_connect_plugins_lost_records_total == last_over_time(kafka_connect_plugins_lost_records_total[24h] offset 1h)) > 0
            or sum by (connector) (kafka_connect_plugins_lost_records_total and on (instance) effectively_once:worker_restarted) > 0
            or sum by (connector) (kafka_connect_plugins_lost_records_total
              unless kafka_connect_plugins_lost_records_total offset 1h and on (instance) up offset 1h == 1) > 0
            or max by (connector) (effectively_once:needs_attention{kind="lost"})
        labels: {severity: critical}
        annotations:
          summary: 'Kafka has removed records that {{ $labels.connector }} had not read'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#recordslost

      - alert: UnreadRecordsExpire
        # the seconds left, once half of the retention is over; status knows each topic's own, also of a stopped sink
        expr: |
          min by (connector) (effectively_once_retention_left_seconds or last_over_time(effectively_once_retention_left_seconds[3m]))
              and on (connector) effectively_once:needs_attention{kind="expires"}
            or clamp_min(
              scalar(effectively_once:retention_ms) - (
                max by (connector) (min by (connector, task) (kafka_connect_plugins_pending_record_age_ms
                  or last_over_time(kafka_connect_plugins_pending_record_age_ms[3m]) unless on (instance) up == 1))
                > scalar(effectively_once:retention_ms) / 2),
              0) / 1000
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: 'Kafka may remove unread records of {{ $labels.connector }} in {{ $value | humanizeDuration }}'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#unreadrecordsexpire

      - alert: SinkStoppedTooLong
        # Shorten the wait if a topic's retention or the brokers' offsets.retention.minutes is less than a week.
        # A wait of days must outlast a worker's restart too, so this looks back further than the others.
        expr: |
          max by (connector) (last_over_time(kafka_connect_connector_status{status=~"stopped|paused"}[30m]))
            and on (connector) last_over_time(kafka_connect_connector_connector_type{connector_type="sink"}[30m])
            unless on (connector) kafka_connect_connector_status{status="running"}
        for: 72h
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }} has read nothing for three days; by default its records and offsets expire in four more'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#sinkstoppedtoolong

      - alert: SourceStopped
        # A paused source fails no task, and a stopped one has no metrics of its own. Debezium's slot keeps the log meanwhile.
        expr: |
          max by (connector) (kafka_connect_connector_status{status=~"stopped|paused"}
              or last_over_time(kafka_connect_connector_status{status=~"stopped|paused"}[3m]) unless on (instance) up == 1)
            and on (connector) last_over_time(kafka_connect_connector_connector_type{connector_type="source"}[30m])
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }} is paused or stopped, and has published nothing for 15 minutes'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#sourcestopped

      # These two need the metrics of postgres_exporter. Physical slots, which standbys use, have no database.
      - alert: ReplicationSlotBehind
        # Set the limit well below the free space of the server's disk and below max_slot_wal_keep_size; here 1 GiB.
        expr: |
          max by (instance, slot_name) (pg_replication_slots_pg_wal_lsn_diff{database!=""}
            or last_over_time(pg_replication_slots_pg_wal_lsn_diff{database!=""}[3m]) unless on (instance) pg_up == 1) > 1073741824
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: 'The slot {{ $labels.slot_name }} keeps {{ $value | humanize1024 }}B of WAL on {{ $labels.instance }}'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#replicationslotbehind

      - alert: ReplicationSlotInactive
        # Nobody reads the copy of a slot on a standby, so a slot counts as read if it is active on any server.
        # The value is -1 if the slot can't be seen, because an exporter that knew it fails, or because none is left.
        expr: |
          (
              max by (database, slot_name) (effectively_once:known_slot and on (instance) (up == 0 or pg_up == 0))
            or
              max by (database, slot_name) (pg_replication_slots_active{database!=""}
                or effectively_once:known_slot unless on (instance) pg_up == 1)
          )
            unless on (database, slot_name) pg_replication_slots_active == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ if $value }}postgres_exporter or its server is unreachable, so nothing monitors{{ else }}Nothing reads{{ end }}
            the slot {{ $labels.slot_name }} of the database {{ $labels.database }}
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#replicationslotinactive

      # These five need the metrics of effectively-once status --prometheus: no worker knows of their causes.
      - alert: HangingTransaction
        expr: max by (connector) (effectively_once:needs_attention{kind="transaction"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.connector }} is blocked by a hanging transaction'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#hangingtransaction

      - alert: DeadLettersExpire
        expr: max by (connector) (effectively_once:needs_attention{kind="queue"})
        labels: {severity: warning}
        annotations:
          summary: 'The DLQ of {{ $labels.connector }} has lost dead letters, or can lose them'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#deadlettersexpire

      - alert: OffsetsExpired
        expr: max by (connector) (effectively_once:needs_attention{kind="offsets"})
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }} is not running and has no committed offsets'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#offsetsexpired

      - alert: RowsQuarantined
        # The gauge also falls, when rows become a day old or are deleted, so it is compared with its lowest recent value,
        # and after a long gap with its last value.
        expr: |
          max by (connector) (effectively_once_quarantined_rows)
              > min by (connector) (min_over_time(effectively_once_quarantined_rows[30m]))
            or max by (connector) (effectively_once_quarantined_rows)
              > max by (connector) (last_over_time(effectively_once_quarantined_rows[24h] offset 30m))
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }} has quarantined new outbox rows'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#rowsquarantined

      - alert: NeedsAttention
        # This covers every line of status that has no alert above, such as open dead letters.
        expr: max by (connector, kind) (effectively_once:needs_attention{kind!~"lost|expires|transaction|queue|offsets"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: 'effectively-once status reports "{{ $labels.kind }}" for {{ $labels.connector }}'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#needsattention

      - alert: StatusNotRunning
        # without it the five above are silent. A failed run leaves no metric, so this looks back.
        # The last two of the ten minutes are a wait, because a Prometheus that starts may evaluate this before its first scrape.
        expr: time() - max(max_over_time(effectively_once_status_time_seconds[7d])) > 480
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: effectively-once status has produced no metrics for ten minutes
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#statusnotrunning

      - alert: SinkStalled
        # lag without progress: records wait, in Kafka or in the task, and for ten minutes none got an outcome
        expr: |
          (
              max by (connector, task) (kafka_consumer_fetch_manager_records_lag
                  or last_over_time(kafka_consumer_fetch_manager_records_lag[3m]) unless on (instance) up == 1) > 0
                and on (connector, task) last_over_time(kafka_connect_plugins_watermark_lag[5m])
            or
              min by (connector, task) (kafka_connect_plugins_watermark_lag
                or last_over_time(kafka_connect_plugins_watermark_lag[3m]) unless on (instance) up == 1) > 0
          )
            unless on (connector, task) sum by (connector, task) (increase(kafka_connect_plugins_records_total[5m])) > 0
            unless on (connector, task) kafka_connect_connector_task_status{status="paused"}
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.connector }}, task {{ $labels.task }}, cannot write its records'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#sinkstalled

      - alert: ServerWaiting
        expr: |
          min by (connector, task) (effectively_once:waiting
            or last_over_time(effectively_once:waiting[3m]) unless on (instance) up == 1) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }}, task {{ $labels.task }}, is waiting for its server'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#serverwaiting

      - alert: OutboxBacklog
        expr: |
          max by (connector) (min by (connector, task) (kafka_connect_plugins_oldest_unpublished_age_ms
            or last_over_time(kafka_connect_plugins_oldest_unpublished_age_ms[3m]) unless on (instance) up == 1)) > 60000
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: 'Rows have been waiting for more than a minute in the outbox of {{ $labels.connector }}'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#outboxbacklog

      - alert: ConnectRebalancing
        # "rebalancing" is 1 only while a worker starts what it was given. One that waits for the others of its group, or for the
        # broker, has a 0 there; what it doesn't have is heartbeats. Their age is -1 before the first one.
        # A worker that starts without a broker has none of Connect's metrics, and may end and start again. A standalone worker
        # has only the number of its connectors.
        expr: |
          kafka_connect_worker_rebalance_rebalancing == 1
            or on (instance) kafka_connect_coordinator_last_heartbeat_seconds_ago > 30
            or on (instance) kafka_connect_coordinator_last_heartbeat_seconds_ago < 0
            or on (instance) max_over_time(up{job="connect"}[3m]) == 1
              unless on (instance) (kafka_connect_worker_rebalance_rebalancing or kafka_connect_worker_connector_count)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The worker {{ $labels.instance }} has been rebalancing, or outside its group, for five minutes
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connectrebalancing

      - alert: ConnectRebalancesOften
        expr: increase(kafka_connect_worker_rebalance_completed_rebalances_total[1h]) > 20
        labels: {severity: warning}
        annotations:
          summary: The worker {{ $labels.instance }} has rebalanced {{ $value | printf "%.0f" }} times within an hour
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#connectrebalancesoften

      - alert: DuplicatesJump
        expr: |
          sum by (connector) (increase(kafka_connect_plugins_records_total{outcome="duplicate"}[10m])) > 100
            and sum by (connector) (increase(kafka_connect_plugins_records_total{outcome="duplicate"}[10m]))
              / sum by (connector) (increase(kafka_connect_plugins_records_total{outcome!="filtered"}[10m])) > 0.5
        labels: {severity: info}
        annotations:
          summary: Most records that {{ $labels.connector }} reads are duplicates, as during a replay
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#duplicatesjump

      - alert: NearlyEverythingStale
        expr: |
          sum by (connector) (increase(kafka_connect_plugins_records_total{outcome="stale"}[30m])) > 20
            and sum by (connector) (increase(kafka_connect_plugins_records_total{outcome="stale"}[30m]))
              / sum by (connector) (increase(kafka_connect_plugins_records_total{outcome!="filtered"}[30m])) > 0.95
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: Nearly every record of {{ $labels.connector }} is stale; the target may no longer receive updates
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#nearlyeverythingstale

      - alert: ConflictingVersions
        expr: |
          sum by (connector) (increase(kafka_connect_plugins_conflicting_versions_total[10m])) > 0
            or sum by (connector) (kafka_connect_plugins_conflicting_versions_total
              unless kafka_connect_plugins_conflicting_versions_total == last_over_time(kafka_connect_plugins_conflicting_versions_total[24h] offset 10m)) > 0
            or sum by (connector) (kafka_connect_plugins_conflicting_versions_total and on (instance) effectively_once:worker_restarted) > 0
            or sum by (connector) (kafka_connect_plugins_conflicting_versions_total
              unless kafka_connect_plugins_conflicting_versions_total offset 10m and on (instance) up offset 10m == 1) > 0
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.connector }} is dropping changes that reuse an earlier version'
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#conflictingversions

      - alert: ClaimsShorterThanReplay
        expr: |
          max by (connector) (kafka_connect_plugins_claims_horizon_ms
              or last_over_time(kafka_connect_plugins_claims_horizon_ms[3m]) unless on (instance) up == 1)
            > time() * 1000 - scalar(effectively_once:replay_window_ms)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The replay window is longer than the deduplication window of {{ $labels.connector }}
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#claimsshorterthanreplay

      - alert: ExpiredClaimsStay
        # The oldest partition should have been dropped: the cleanup is locked out or lacks a privilege.
        # It looks back as far as SinkStoppedTooLong, and takes the maximum because a task may report 0 while it starts.
        expr: |
          max by (connector) (max_over_time(kafka_connect_plugins_claims_horizon_ms[30m]))
            > min by (connector) (max_over_time(kafka_connect_plugins_claims_oldest_ms[30m]) > 0)
        for: 50h
        labels: {severity: warning}
        annotations:
          summary: Expired event IDs of {{ $labels.connector }} have not been purged for two days
          runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#expiredclaimsstay
