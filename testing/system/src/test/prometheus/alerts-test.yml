# "promtool test rules testing/system/src/test/prometheus/alerts-test.yml" checks when the alerts fire.
rule_files:
  - ../../../../../deploy/monitoring/alerts.yml

evaluation_interval: 15s

tests:
  # A process that restarts again and again. Once is an upgrade.
  - interval: 1m
    input_series:
      - series: 'process_start_time_seconds{job="tidemark", instance="a"}'
        values: 100x5 200x3 300x3 400x10
      - series: 'process_start_time_seconds{job="tidemark", instance="b"}'
        values: 100x5 200x20
    promql_expr_test:
      - expr: ALERTS{alertname="TidemarkNodeRestarts", alertstate="firing"}
        eval_time: 15m
        exp_samples:
          - labels: 'ALERTS{alertname="TidemarkNodeRestarts", alertstate="firing", instance="a", job="tidemark", severity="warning"}'
            value: 1

  # The active controller changes; then there is none.
  - interval: 15s
    input_series:
      - series: 'kafka_controller_kafkacontroller_activecontrollercount{job="tidemark", instance="a"}'
        values: 1x8 0x40
      - series: 'kafka_controller_kafkacontroller_activecontrollercount{job="tidemark", instance="b"}'
        values: 0x8 1x20 0x20
    alert_rule_test:
      - alertname: TidemarkNoActiveController
        eval_time: 5m
      - alertname: TidemarkNoActiveController
        eval_time: 9m
        exp_alerts:
          - exp_labels:
              severity: critical
            exp_annotations:
              summary: No controller is active
              description: "Most controllers are down or do not reach each other: no leader can be replaced and nothing can be changed. 'tidemark quorum describe' shows which ones are missing."

  # Only the active controller counts: another may have old metadata.
  - interval: 15s
    input_series:
      - series: 'kafka_controller_kafkacontroller_activecontrollercount{job="tidemark", instance="a"}'
        values: 1x40
      - series: 'kafka_controller_kafkacontroller_offlinepartitionscount{job="tidemark", instance="a"}'
        values: 0x40
      - series: 'kafka_controller_kafkacontroller_activecontrollercount{job="tidemark", instance="b"}'
        values: 0x40
      - series: 'kafka_controller_kafkacontroller_offlinepartitionscount{job="tidemark", instance="b"}'
        values: 7x40
    alert_rule_test:
      - alertname: TidemarkPartitionsWithoutLeader
        eval_time: 5m

  - interval: 1m
    input_series:
      - series: 'kafka_controller_kafkacontroller_activecontrollercount{job="tidemark", instance="a"}'
        values: 1x40
      - series: 'kafka_controller_controllerstats_uncleanleaderelections_total{job="tidemark", instance="a"}'
        values: 0x5 1x30
      - series: 'kafka_log_logmanager_offlinelogdirectorycount{job="tidemark", instance="a"}'
        values: 0x5 1x30
      - series: 'tidemark_disk_full{job="tidemark", instance="a", directory="/d"}'
        values: 0x40
      - series: 'tidemark_disk_full_in_seconds{job="tidemark", instance="a", directory="/d"}'
        values: +Inf+0x5 3000x30
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="TidemarkUncleanElection"}'
            value: 1
          - labels: '{alertname="TidemarkDiskFailed"}'
            value: 1
      - expr: ALERTS{alertname="TidemarkDiskFillsUp", alertstate="firing"}
        eval_time: 25m
        exp_samples:
          - labels: 'ALERTS{alertname="TidemarkDiskFillsUp", alertstate="firing", directory="/d", instance="a", job="tidemark", severity="warning"}'
            value: 1

  # A disk is slow and stalls once for a moment, then for good.
  - interval: 1m
    input_series:
      - series: 'kafka_controller_kafkacontroller_activecontrollercount{job="tidemark", instance="a"}'
        values: 1x20
      - series: 'tidemark_disk_slow{job="tidemark", instance="a", directory="/d"}'
        values: 1x20
      - series: 'tidemark_disk_stalled{job="tidemark", instance="a", directory="/d"}'
        values: 0 0 1 0x5 1x10
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - labels: '{alertname="TidemarkDiskSlow"}'
            value: 1
          - labels: '{alertname="TidemarkDiskStalled"}'
            value: 1

  # A node is restarted in order: for 45 seconds it does not answer, is fenced, and its replicas are out of sync.
  - interval: 15s
    input_series:
      - series: 'up{job="tidemark", instance="a"}'
        values: 1x40
      - series: 'up{job="tidemark", instance="b"}'
        values: 1x8 0x2 1x28
      - series: 'process_start_time_seconds{job="tidemark", instance="b"}'
        values: 100x8 _x3 200x28
      - series: 'kafka_controller_kafkacontroller_activecontrollercount{job="tidemark", instance="b"}'
        values: 1x7 0 _x3 0x28
      - series: 'kafka_controller_kafkacontroller_activecontrollercount{job="tidemark", instance="a"}'
        values: 0x7 1x32
      - series: 'kafka_controller_kafkacontroller_fencedbrokercount{job="tidemark", instance="a"}'
        values: 0x8 1x3 0x28
      - series: 'kafka_cluster_partition_underreplicated{job="tidemark", instance="a", topic="orders", partition="0"}'
        values: 0x8 1x4 0x27
    promql_expr_test:
      - expr: max_over_time(ALERTS{alertstate="firing"}[10m])
        eval_time: 10m

  # A clock differs for ten minutes, a disk is full for five, and a group is late for ten.
  - interval: 1m
    input_series:
      - series: 'tidemark_clock_ahead_seconds{job="tidemark", instance="a"}'
        values: 0x40
      - series: 'tidemark_clock_ahead_seconds{job="tidemark", instance="b"}'
        values: 0x4 -30x10 0x24
      - series: 'tidemark_disk_full{job="tidemark", instance="a", directory="/d"}'
        values: 0x4 1x5 0x29
      - series: 'tidemark_disk_full_in_seconds{job="tidemark", instance="a", directory="/d"}'
        values: +Inf+0x4 0x5 +Inf+0x29
      - series: 'tidemark_disk_free_bytes{job="tidemark", instance="a", directory="/e"}'
        values: 60x10 40x20 60x9
      - series: 'tidemark_disk_size_bytes{job="tidemark", instance="a", directory="/e"}'
        values: 1000x40
      - series: 'tidemark_disk_full{job="tidemark", instance="a", directory="/e"}'
        values: 0x40
      - series: 'tidemark_consumergroup_lag_seconds{job="tidemark", instance="a", consumergroup="g", topic="t", partition="0"}'
        values: 0x4 900x10 0x24
      - series: 'kafka_controller_kafkacontroller_activecontrollercount{job="tidemark", instance="a"}'
        values: 1x40
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - labels: '{alertname="TidemarkDiskFull"}'
            value: 1
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - labels: '{alertname="TidemarkClockDiffers", instance="b"}'
            value: 1
          - labels: '{alertname="TidemarkGroupLate"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
      - expr: ALERTS{alertstate="firing"}
        eval_time: 25m
        exp_samples:
          - labels: 'ALERTS{alertname="TidemarkDiskNearlyFull", alertstate="firing", directory="/e", instance="a", job="tidemark", severity="warning"}'
            value: 1
      - expr: ALERTS{alertstate="firing"}
        eval_time: 35m

  # The workers of one queue die, and return after an hour. Another queue is long, but shrinks.
  - interval: 1m
    input_series:
      - series: 'tidemark_share_backlog_records{job="tidemark", instance="a", group="dead", topic="t", partition="0"}'
        values: 0+100x60 0x10
      - series: 'tidemark_share_oldest_record_age_seconds{job="tidemark", instance="a", group="dead", topic="t", partition="0"}'
        values: 0+60x60 0x10
      - series: 'tidemark_share_backlog_records{job="tidemark", instance="a", group="busy", topic="t", partition="0"}'
        values: 90000-100x70
      - series: 'tidemark_share_oldest_record_age_seconds{job="tidemark", instance="a", group="busy", topic="t", partition="0"}'
        values: 20x70
    promql_expr_test:
      - expr: ALERTS{alertname=~"TidemarkQueue.*", alertstate="firing"}
        eval_time: 9m
      - expr: count by (alertname, group) (ALERTS{alertname=~"TidemarkQueue.*", alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - labels: '{alertname="TidemarkQueueLate", group="dead"}'
            value: 1
      - expr: count by (alertname, group) (ALERTS{alertname=~"TidemarkQueue.*", alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - labels: '{alertname="TidemarkQueueLate", group="dead"}'
            value: 1
          - labels: '{alertname="TidemarkQueueGrows", group="dead"}'
            value: 1
      - expr: ALERTS{alertname=~"TidemarkQueue.*"}
        eval_time: 63m

  # Dead letters are sent back, which another broker reports, and then there is one more.
  - interval: 1m
    input_series:
      - series: 'tidemark_share_dead_letters{job="tidemark", instance="a", group="failing"}'
        values: 0 3x18 4x10
      - series: 'tidemark_share_redriven_letters{job="tidemark", instance="b", group="failing"}'
        values: _x10 3x20
      - series: 'tidemark_share_dead_letters{job="tidemark", instance="a", group="well"}'
        values: 0x30
    promql_expr_test:
      - expr: count by (group) (ALERTS{alertname="TidemarkQueueDeadLetters", alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{group="failing"}'
            value: 1
      - expr: ALERTS{alertname="TidemarkQueueDeadLetters"}
        eval_time: 15m
      - expr: count by (group) (ALERTS{alertname="TidemarkQueueDeadLetters", alertstate="firing"})
        eval_time: 28m
        exp_samples:
          - labels: '{group="failing"}'
            value: 1

  # One consumer hangs before its first commit, and another one commits after a minute.
  - interval: 1m
    input_series:
      - series: 'tidemark_consumergroup_uncommitted_lag{job="tidemark", instance="a", consumergroup="stuck", topic="t"}'
        values: 1000x5
      - series: 'tidemark_consumergroup_uncommitted_lag{job="tidemark", instance="a", consumergroup="new", topic="t"}'
        values: 1000 0x4
    promql_expr_test:
      - expr: count by (consumergroup) (ALERTS{alertname="TidemarkGroupNeverCommitted", alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{consumergroup="stuck"}'
            value: 1

  # A remote segment is missing until its object is restored.
  - interval: 1m
    input_series:
      - series: 'tidemark_remote_storage_damaged_segments{job="tidemark", instance="a"}'
        values: 0 0 1 1 0 0
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="TidemarkRemoteSegmentsDamaged", alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{instance="a"}'
            value: 1
      - expr: ALERTS{alertname="TidemarkRemoteSegmentsDamaged"}
        eval_time: 5m

  # A remote storage that fails for long, and one that fails for a moment.
  - interval: 1m
    input_series:
      - series: 'tidemark_remote_storage_failures_total{job="tidemark", instance="a"}'
        values: 0+1x20 20x10
      - series: 'tidemark_remote_storage_failures_total{job="tidemark", instance="b"}'
        values: 0 5 9x28
    promql_expr_test:
      - expr: count by (instance) (ALERTS{alertname="TidemarkRemoteStorageFails", alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - labels: '{instance="a"}'
            value: 1
      - expr: ALERTS{alertname="TidemarkRemoteStorageFails"}
        eval_time: 28m

  # One budget is nearly exhausted; another one has refused a large request once.
  - interval: 1m
    input_series:
      - series: 'tidemark_memory_budget_used_bytes{job="tidemark", instance="a", kind="offsets"}'
        values: 81x20
      - series: 'tidemark_memory_budget_used_bytes{job="tidemark", instance="a", kind="groups"}'
        values: 79x20
      - series: 'tidemark_memory_budget_limit_bytes{job="tidemark", instance="a", kind="offsets"}'
        values: 100x20
      - series: 'tidemark_memory_budget_limit_bytes{job="tidemark", instance="a", kind="groups"}'
        values: 100x20
      - series: 'tidemark_memory_budget_refusals_total{job="tidemark", instance="a", kind="groups"}'
        values: 0x5 1x15
    promql_expr_test:
      - expr: count by (alertname, kind) (ALERTS{alertname=~"TidemarkMemory.*", alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="TidemarkMemoryBudgetLow", kind="offsets"}'
            value: 1
          - labels: '{alertname="TidemarkMemoryBudgetExhausted", kind="groups"}'
            value: 1
      - expr: ALERTS{alertname="TidemarkMemoryBudgetExhausted"}
        eval_time: 15m

  # Certificates with an hour, a week and a month left; the first one is renewed.
  - interval: 1m
    input_series:
      - series: 'tidemark_certificate_expiry_timestamp_seconds{job="tidemark", instance="a", listener="CLIENTS", subject="CN=node"}'
        values: 3600x10 9000000x10
      - series: 'tidemark_certificate_expiry_timestamp_seconds{job="tidemark", instance="b", listener="CLIENTS", subject="CN=node"}'
        values: 604800x20
      - series: 'tidemark_certificate_expiry_timestamp_seconds{job="tidemark", instance="c", listener="CLIENTS", subject="CN=node"}'
        values: 2592000x20
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertname=~"TidemarkCertificate.*", alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - labels: '{alertname="TidemarkCertificateExpires", instance="a"}'
            value: 1
          - labels: '{alertname="TidemarkCertificateExpiresSoon", instance="b"}'
            value: 1
      - expr: ALERTS{alertname=~"TidemarkCertificate.*", instance="a"}
        eval_time: 15m

  # A registry that loads for a moment is well, and so is one whose invalid records are old.
  - interval: 1m
    input_series:
      - series: 'tidemark_registry_up_to_date{job="tidemark", instance="well"}'
        values: 1 1 1 0 0
      - series: 'tidemark_registry_topic_problems{job="tidemark", instance="well"}'
        values: 0x4
      - series: 'tidemark_registry_invalid_records_total{job="tidemark", instance="well"}'
        values: 3x4
      - series: 'tidemark_registry_up_to_date{job="tidemark", instance="stale"}'
        values: 0x4
      - series: 'tidemark_registry_topic_problems{job="tidemark", instance="retention"}'
        values: 1x4
      - series: 'tidemark_registry_invalid_records_total{job="tidemark", instance="shared"}'
        values: 0 0 1 1 1
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertname=~"TidemarkRegistry.*", alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{alertname="TidemarkRegistryUnavailable", instance="stale"}'
            value: 1
          - labels: '{alertname="TidemarkRegistryUnavailable", instance="retention"}'
            value: 1
          - labels: '{alertname="TidemarkRegistryInvalidRecords", instance="shared"}'
            value: 1

  # An unknown lag counts as a long one, unless the mirror is paused.
  - interval: 4m
    input_series:
      - series: 'tidemark_mirror_lag_seconds{job="tidemark", instance="a", mirror="well"}'
        values: 1 1 1
      - series: 'tidemark_mirror_synchronization_age_seconds{job="tidemark", instance="a", mirror="well"}'
        values: 5 5 5
      - series: 'tidemark_mirror_partitions{job="tidemark", instance="a", mirror="well", state="copying"}'
        values: 4 4 4
      - series: 'tidemark_mirror_partitions{job="tidemark", instance="a", mirror="halted", state="diverged"}'
        values: 1 1 1
      - series: 'tidemark_mirror_lag_seconds{job="tidemark", instance="a", mirror="late"}'
        values: 400 400 400
      - series: 'tidemark_mirror_lag_seconds{job="tidemark", instance="a", mirror="unknown"}'
        values: NaN NaN NaN
      - series: 'tidemark_mirror_synchronization_age_seconds{job="tidemark", instance="a", mirror="unknown"}'
        values: NaN NaN NaN
      - series: 'tidemark_mirror_blocking_findings{job="tidemark", instance="a", mirror="blocked"}'
        values: 1 1 1
      - series: 'tidemark_mirror_lag_seconds{job="tidemark", instance="a", mirror="paused"}'
        values: NaN NaN NaN
      - series: 'tidemark_mirror_synchronization_age_seconds{job="tidemark", instance="a", mirror="paused"}'
        values: 900 900 900
      - series: 'tidemark_mirror_paused{job="tidemark", instance="a", mirror="paused"}'
        values: 1 1 1
    promql_expr_test:
      - expr: count by (alertname, mirror) (ALERTS{alertname=~"TidemarkMirror.*", alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="TidemarkMirrorHalted", mirror="halted"}'
            value: 1
          - labels: '{alertname="TidemarkMirrorLate", mirror="late"}'
            value: 1
          - labels: '{alertname="TidemarkMirrorLate", mirror="unknown"}'
            value: 1
          - labels: '{alertname="TidemarkMirrorNotSynchronized", mirror="unknown"}'
            value: 1
          - labels: '{alertname="TidemarkMirrorNotSynchronized", mirror="blocked"}'
            value: 1

  # Schedules that are late or held for a moment, as in a failover, raise no alert.
  - interval: 2m
    input_series:
      - series: 'tidemark_schedules_overdue_seconds{job="tidemark", topic="stuck", partition="0"}'
        values: 100 220 340 460 580
      - series: 'tidemark_schedules_overdue_seconds{job="tidemark", topic="failover", partition="0"}'
        values: 0 2 0 90 0
      - series: 'tidemark_schedules_held{job="tidemark", topic="stuck", partition="0"}'
        values: 3 3 3 3 3
      - series: 'tidemark_schedules_held{job="tidemark", topic="failover", partition="0"}'
        values: 0 5 0 0 5
    promql_expr_test:
      - expr: count by (alertname, topic) (ALERTS{alertname=~"TidemarkSchedules.*", alertstate="firing"})
        eval_time: 8m
        exp_samples:
          - labels: '{alertname="TidemarkSchedulesOverdue", topic="stuck"}'
            value: 1
          - labels: '{alertname="TidemarkSchedulesHeld", topic="stuck"}'
            value: 1

  # The audit trail is stalled if events wait and none is written, but not after a failover.
  - interval: 30s
    input_series:
      - series: 'tidemark_audit_events_written_total{job="tidemark", instance="a"}'
        values: 0+1x20 20x20
      - series: 'tidemark_audit_metadata_backlog_bytes{job="tidemark", instance="a"}'
        values: 500x40
      - series: 'tidemark_audit_write_failures_total{job="tidemark", instance="a"}'
        values: 0 0 3x38
    promql_expr_test:
      - expr: count(ALERTS{alertname="TidemarkAuditTrailStalled", alertstate="firing"})
        eval_time: 9m
        exp_samples: []
      - expr: count(ALERTS{alertname="TidemarkAuditTrailStalled", alertstate="firing"})
        eval_time: 19m
        exp_samples:
          - labels: '{}'
            value: 1

  # A backup is late after two intervals and ten minutes, and never without a schedule.
  - interval: 4m
    input_series:
      - series: 'tidemark_backup_age_seconds{job="tidemark", instance="a"}'
        values: 700 700 700 800 800 800 800
      - series: 'tidemark_backup_interval_seconds{job="tidemark", instance="a"}'
        values: 60 60 60 60 60 60 0
    promql_expr_test:
      - expr: count(ALERTS{alertname="TidemarkBackupLate"})
        eval_time: 8m
        exp_samples: []
      - expr: count(ALERTS{alertname="TidemarkBackupLate", alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{}'
            value: 1
      - expr: count(ALERTS{alertname="TidemarkBackupLate"})
        eval_time: 25m
        exp_samples: []
