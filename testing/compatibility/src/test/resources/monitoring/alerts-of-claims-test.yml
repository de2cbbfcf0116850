# For promtool test rules: the alerts that need days, evaluated once an hour.
rule_files: [alerts.yml]
evaluation_interval: 1h
tests:
  - name: claims of six days while seven can be replayed (the clock begins in 1970)
    interval: 1h
    input_series:
      - {series: 'kafka_connect_plugins_claims_horizon_ms{connector="c", task="0"}', values: '200000000x200'}
    alert_rule_test:
      - eval_time: 200h
        alertname: ClaimsShorterThanReplay
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "The replay window is longer than the deduplication window of c"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#claimsshorterthanreplay

  - name: claims of more than seven days
    interval: 1h
    input_series:
      - {series: 'kafka_connect_plugins_claims_horizon_ms{connector="c", task="0"}', values: '100000000x200'}
    alert_rule_test:
      - {eval_time: 200h, alertname: ClaimsShorterThanReplay, exp_alerts: []}

  - name: claims that are kept for ever
    interval: 1h
    input_series:
      - {series: 'kafka_connect_plugins_claims_horizon_ms{connector="c", task="0"}', values: '0x200'}
    alert_rule_test:
      - {eval_time: 200h, alertname: ClaimsShorterThanReplay, exp_alerts: []}

  - name: a partition that should have gone two days ago
    interval: 1h
    input_series:
      - {series: 'kafka_connect_plugins_claims_horizon_ms{connector="c", task="0"}', values: '200000000x80'}
      - {series: 'kafka_connect_plugins_claims_oldest_ms{connector="c", task="0"}', values: '100000000x80'}
    alert_rule_test:
      - {eval_time: 49h, alertname: ExpiredClaimsStay, exp_alerts: []}
      - eval_time: 51h
        alertname: ExpiredClaimsStay
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "Expired event IDs of c have not been purged for two days"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#expiredclaimsstay

  - name: partitions that are all wanted
    interval: 1h
    input_series:
      - {series: 'kafka_connect_plugins_claims_horizon_ms{connector="c", task="0"}', values: '200000000x80'}
      - {series: 'kafka_connect_plugins_claims_oldest_ms{connector="c", task="0"}', values: '200000000x80'}
    alert_rule_test:
      - {eval_time: 51h, alertname: ExpiredClaimsStay, exp_alerts: []}

  - name: claims without partitions
    interval: 1h
    input_series:
      - {series: 'kafka_connect_plugins_claims_horizon_ms{connector="c", task="0"}', values: '200000000x80'}
      - {series: 'kafka_connect_plugins_claims_oldest_ms{connector="c", task="0"}', values: '0x80'}
    alert_rule_test:
      - {eval_time: 51h, alertname: ExpiredClaimsStay, exp_alerts: []}

  - name: a key that is repaired in its third hour
    interval: 1h
    input_series:
      - {series: 'kafka_connect_plugins_oldest_hold_age_ms{connector="c", task="0"}', values: '1800000 5400000 9000000 0'}
    alert_rule_test:
      - {eval_time: 0h, alertname: KeyHeldTooLong, exp_alerts: []}
      - eval_time: 2h
        alertname: KeyHeldTooLong
        exp_alerts:
          - exp_labels: {severity: warning, connector: c}
            exp_annotations:
              summary: "c has had a blocked key for 2h 30m 0s"
              runbook_url: https://github.com/effectivelyonce/effectively-once/blob/main/docs/operating/monitoring.md#keyheldtoolong
      - {eval_time: 3h, alertname: KeyHeldTooLong, exp_alerts: []}
