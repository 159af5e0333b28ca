# When each alert fires, and when not: promtool test rules alerts-test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: nobody tells anything
    interval: 1m
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="AgwpDown"}', value: 1}
  - name: all is well
    interval: 1m
    input_series:
      - {series: agwp_connections_open, values: 5x60}
      - {series: agwp_database_bytes, values: 9x60}
      - {series: 'agwp_operation_seconds_count{operation="claimJob", outcome="ok"}', values: 0+1000x60}
      - {series: 'agwp_operation_seconds_count{operation="claimJob", outcome="unavailable"}', values: 0+1x60}
      - {series: 'agwp_queue_oldest_ready_age_seconds{queue="q", instance="a"}', values: 500x60}
      - {series: 'agwp_queue_depth{queue="q", state="dead"}', values: 50x60}
      - {series: 'agwp_queue_halted_sequences{queue="q"}', values: 0x60}
      - {series: agwp_leases_expired_total, values: 7x60}
      - {series: 'agwp_lease_left_seconds_bucket{queue="q", le="5.0"}', values: 0+1x60}
      - {series: 'agwp_lease_left_seconds_count{queue="q"}', values: 0+100x60}
      - {series: agwp_requests_refused_total, values: 3x60}
      - {series: agwp_audit_unsealed_age_seconds, values: 2x60}
      - {series: agwp_database_oldest_transaction_age_seconds, values: 60x60}
      - {series: agwp_retention_overdue_seconds, values: 3700x60}
      # One for a day with five hours left, and one for a year with twenty days.
      - {series: 'agwp_tls_not_before_timestamp_seconds{instance="a"}', values: -65400x60}
      - {series: 'agwp_tls_not_after_timestamp_seconds{instance="a"}', values: 21000x60}
      - {series: 'agwp_tls_not_before_timestamp_seconds{instance="b"}', values: -29808000x60}
      - {series: 'agwp_tls_not_after_timestamp_seconds{instance="b"}', values: 1728000x60}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 50m
        exp_samples: []
  - name: nothing is well
    interval: 1m
    input_series:
      - {series: agwp_connections_open, values: 5x60}
      - {series: agwp_database_bytes, values: 9x60}
      - {series: 'agwp_operation_seconds_count{operation="claimJob", outcome="ok"}', values: 0+1000x60}
      - {series: 'agwp_operation_seconds_count{operation="claimJob", outcome="unavailable"}', values: 0+20x60}
      - {series: 'agwp_queue_oldest_ready_age_seconds{queue="q", instance="a"}', values: 700x60}
      - {series: 'agwp_queue_oldest_ready_age_seconds{queue="q", instance="b"}', values: 700x60}
      - {series: 'agwp_queue_depth{queue="q", state="dead"}', values: 0+1x60}
      - {series: 'agwp_queue_halted_sequences{queue="q"}', values: 1x60}
      - {series: agwp_leases_expired_total, values: 0+1x60}
      - {series: 'agwp_lease_left_seconds_bucket{queue="q", le="5.0"}', values: 0+10x60}
      - {series: 'agwp_lease_left_seconds_count{queue="q"}', values: 0+100x60}
      - {series: agwp_requests_refused_total, values: 0+1x60}
      - {series: agwp_audit_unsealed_age_seconds, values: 90x60}
      - {series: agwp_database_oldest_transaction_age_seconds, values: 4000x60}
      - {series: agwp_retention_overdue_seconds, values: 8000x60}
      - {series: agwp_tls_not_before_timestamp_seconds, values: -72000x60}
      - {series: agwp_tls_not_after_timestamp_seconds, values: 14400x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="AgwpCallsFail"}', value: 1}
          - {labels: '{alertname="AgwpJobsWait"}', value: 1}
          - {labels: '{alertname="AgwpJobsDie"}', value: 1}
          - {labels: '{alertname="AgwpSequencesHalted"}', value: 1}
          - {labels: '{alertname="AgwpLeasesExpire"}', value: 1}
          - {labels: '{alertname="AgwpLeasesTooShort"}', value: 1}
          - {labels: '{alertname="AgwpOverloaded"}', value: 1}
          - {labels: '{alertname="AgwpAuditNotSealed"}', value: 1}
          - {labels: '{alertname="AgwpOldTransaction"}', value: 1}
          - {labels: '{alertname="AgwpRetentionBehind"}', value: 1}
          - {labels: '{alertname="AgwpCertificateEnds"}', value: 1}
  - name: jobs that wait only for their key do not fire AgwpJobsWait
    interval: 1m
    input_series:
      - {series: 'agwp_queue_oldest_claimable_age_seconds{queue="keyed"}', values: 700x20}
      - {series: 'agwp_queue_oldest_ready_age_seconds{queue="keyed"}', values: 0x20}
      - {series: 'agwp_queue_oldest_claimable_age_seconds{queue="stalled"}', values: 900x20}
      - {series: 'agwp_queue_oldest_ready_age_seconds{queue="stalled"}', values: 700x20}
    promql_expr_test:
      - expr: count by (queue) (ALERTS{alertname="AgwpJobsWait", alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{queue="stalled"}', value: 1}
  - name: retention fails until a try after an hour, and later for good
    interval: 1m
    input_series:
      - {series: agwp_retention_failing, values: 1x70 0x9 1x130}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname="AgwpRetentionFails", alertstate="firing"})
        eval_time: 190m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertname="AgwpRetentionFails", alertstate="firing"})
        eval_time: 205m
        exp_samples:
          - {labels: '{alertname="AgwpRetentionFails"}', value: 1}
  - name: checkpoints, a webhook and a schedule stand still for ten minutes, and later for good
    interval: 1m
    input_series:
      - {series: agwp_audit_checkpoints_failing, values: 1x9 0x9 1x20}
      - {series: agwp_webhooks_failing, values: 1x9 0x9 1x9 0x10}
      - {series: agwp_webhooks_unattended, values: 0x29 1x10}
      - {series: agwp_schedules_overdue_seconds, values: 90+60x9 1x9 90+60x20}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname=~"AgwpCheckpointsFail|AgwpWebhooksStalled|AgwpSchedulesOverdue", alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertname=~"AgwpCheckpointsFail|AgwpWebhooksStalled|AgwpSchedulesOverdue", alertstate="firing"})
        eval_time: 36m
        exp_samples:
          - {labels: '{alertname="AgwpCheckpointsFail"}', value: 1}
          - {labels: '{alertname="AgwpWebhooksStalled"}', value: 1}
          - {labels: '{alertname="AgwpSchedulesOverdue"}', value: 1}
  - name: a certificate for a year has two weeks and half an hour left
    interval: 1m
    input_series:
      - {series: agwp_tls_not_before_timestamp_seconds, values: -30324600x60}
      - {series: agwp_tls_not_after_timestamp_seconds, values: 1211400x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertname="AgwpCertificateEnds"})
        eval_time: 29m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertname="AgwpCertificateEnds", alertstate="firing"})
        eval_time: 37m
        exp_samples:
          - {labels: '{alertname="AgwpCertificateEnds"}', value: 1}
  - name: the database goes away, and nobody calls
    interval: 1m
    input_series:
      - {series: agwp_connections_open, values: 5x60}
      - {series: agwp_database_bytes, values: 9x10 stale}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 14m
        exp_samples:
          - {labels: '{alertname="AgwpDatabaseAway"}', value: 1}
  - name: jobs die on two servers as fast as retention takes dead ones away
    interval: 1m
    input_series:
      - {series: agwp_connections_open, values: 5x60}
      - {series: agwp_database_bytes, values: 9x60}
      - {series: 'agwp_queue_depth{queue="q", state="dead"}', values: 500x60}
      - {series: 'agwp_jobs_died_total{queue="q", instance="a"}', values: 0+0.5x60}
      - {series: 'agwp_jobs_died_total{queue="q", instance="b"}', values: 0+0.5x60}
      - {series: 'agwp_jobs_died_total{queue="*"}', values: 0+5x60}
    promql_expr_test:
      - expr: count by (alertname, queue) (ALERTS{alertstate="firing"})
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="AgwpJobsDie", queue="q"}', value: 1}
  - name: a new queue begins with dead jobs, and an old one has had them since the first scrape
    interval: 1m
    input_series:
      - {series: agwp_connections_open, values: 5x60}
      - {series: agwp_database_bytes, values: 9x60}
      - {series: 'agwp_queue_depth{queue="old", state="dead"}', values: 500x60}
      - {series: 'agwp_queue_depth{queue="new", state="dead"}', values: _x30 500x30}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 5m, exp_samples: []}
      - expr: count by (alertname, queue) (ALERTS{alertstate="firing"})
        eval_time: 35m
        exp_samples:
          - {labels: '{alertname="AgwpJobsDie", queue="new"}', value: 1}
      - {expr: ALERTS, eval_time: 50m, exp_samples: []}
