# Alerts for Prometheus. What to do when one fires is in ../docs/troubleshooting.md, under its name.
groups:
  - name: agwp
    rules:
      - alert: AgwpDown
        expr: absent(agwp_connections_open)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: No AGWP server is reporting metrics.
          runbook: server/docs/troubleshooting.md#agwpdown

      - alert: AgwpDatabaseAway
        # No call need fail then: a balancer sends none to servers that are not ready.
        expr: absent(agwp_database_bytes) and on () count(agwp_connections_open)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: Servers are running, but none can read the database.
          runbook: server/docs/troubleshooting.md#agwpdatabaseaway

      - alert: AgwpCallsFail
        expr: |
          sum(rate(agwp_operation_seconds_count{outcome=~"internal|unavailable"}[5m]))
            / sum(rate(agwp_operation_seconds_count[5m])) > 0.01
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: '{{ $value | humanizePercentage }} of requests are failing.'
          runbook: server/docs/troubleshooting.md#agwpcallsfail

      - alert: AgwpJobsWait
        # Every replica reports the same values for a queue. The gauge ignores jobs that wait for a limit of their key.
        expr: max by (queue) (agwp_queue_oldest_ready_age_seconds) > 600
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: 'The oldest claimable job in queue {{ $labels.queue }} has waited {{ $value | humanizeDuration }}.'
          runbook: server/docs/troubleshooting.md#agwpjobswait

      - alert: AgwpJobsDie
        # The second is for what the counter misses: queues beyond its first 100. The third is for a new queue, whose jobs may be
        # dead before its first scrape.
        expr: |
          sum by (queue) (increase(agwp_jobs_died_total{queue!="*"}[15m])) > 10
            or max by (queue) (delta(agwp_queue_depth{state="dead"}[15m])) > 10
            or (max by (queue) (agwp_queue_depth{state="dead"}) > 10
                  unless on (queue) last_over_time(agwp_queue_depth{state="dead"}[1h] offset 15m)
                  and on () count(agwp_database_bytes offset 15m))
        labels:
          severity: warning
        annotations:
          summary: '{{ $value | humanize }} jobs in queue {{ $labels.queue }} became dead in the last 15 minutes.'
          runbook: server/docs/troubleshooting.md#agwpjobsdie

      - alert: AgwpSequencesHalted
        expr: max by (queue) (agwp_queue_halted_sequences) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Dead or failed jobs halt {{ $value | humanize }} sequences in queue {{ $labels.queue }}.'
          runbook: server/docs/troubleshooting.md#agwpsequenceshalted

      - alert: AgwpLeasesExpire
        expr: sum(increase(agwp_leases_expired_total[15m])) > 10
        labels:
          severity: warning
        annotations:
          summary: '{{ $value | humanize }} leases expired in the last 15 minutes. Workers may be crashing or hanging.'
          runbook: server/docs/troubleshooting.md#agwpleasesexpire

      - alert: AgwpLeasesTooShort
        expr: |
          sum by (queue) (rate(agwp_lease_left_seconds_bucket{le="5.0"}[15m]))
            / sum by (queue) (rate(agwp_lease_left_seconds_count[15m])) > 0.05
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $value | humanizePercentage }} of heartbeats in queue {{ $labels.queue }} arrive within 5 seconds of lease expiry.'
          runbook: server/docs/troubleshooting.md#agwpleasestooshort

      - alert: AgwpOverloaded
        expr: sum(increase(agwp_requests_refused_total[5m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: Servers are overloaded and rejecting requests.
          runbook: server/docs/troubleshooting.md#agwpoverloaded

      - alert: AgwpAuditNotSealed
        expr: max(agwp_audit_unsealed_age_seconds) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'The oldest unsealed audit event is {{ $value | humanizeDuration }} old.'
          runbook: server/docs/troubleshooting.md#agwpauditnotsealed

      - alert: AgwpCheckpointsFail
        expr: max(agwp_audit_checkpoints_failing) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: A server cannot write audit log checkpoints.
          runbook: server/docs/troubleshooting.md#agwpcheckpointsfail

      - alert: AgwpWebhooksStalled
        expr: max(agwp_webhooks_failing) + max(agwp_webhooks_unattended) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Webhook deliveries are failing or stalled.
          runbook: server/docs/troubleshooting.md#agwpwebhooksstalled

      - alert: AgwpSchedulesOverdue
        expr: max(agwp_schedules_overdue_seconds) > 60
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'A schedule is overdue by {{ $value | humanizeDuration }}.'
          runbook: server/docs/troubleshooting.md#agwpschedulesoverdue

      - alert: AgwpOldTransaction
        expr: max(agwp_database_oldest_transaction_age_seconds) > 3600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'A database transaction has been open for {{ $value | humanizeDuration }}.'
          runbook: server/docs/troubleshooting.md#agwpoldtransaction

      - alert: AgwpRetentionBehind
        # With an archive jobs are removed once an hour.
        expr: max(agwp_retention_overdue_seconds) > 7200
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Deletion of old jobs is behind by {{ $value | humanizeDuration }}.'
          runbook: server/docs/troubleshooting.md#agwpretentionbehind

      - alert: AgwpRetentionFails
        # After a failure it may take an hour until the next try.
        expr: max(agwp_retention_failing) > 0
        for: 2h
        labels:
          severity: warning
        annotations:
          summary: Retention cannot truncate the audit log or delete old attestations, leases or integrations.
          runbook: server/docs/troubleshooting.md#agwpretentionfails

      - alert: AgwpCertificateEnds
        # In the last sixth of its life, when whoever renews it should have done so, and two weeks ahead at most.
        expr: >-
          min(agwp_tls_not_after_timestamp_seconds - time()
            < clamp_max((agwp_tls_not_after_timestamp_seconds - agwp_tls_not_before_timestamp_seconds) / 6, 14 * 86400))
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'A TLS certificate expires in {{ $value | humanizeDuration }}.'
          runbook: server/docs/troubleshooting.md#agwpcertificateends
