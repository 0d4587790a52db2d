# Alerts for the job "tidemark". Each names the cause and the command that says more. No command has a text in it that a
# client chose freely, such as a group's name, since operators paste commands into a shell.
groups:
  - name: tidemark-cluster
    rules:
      - alert: TidemarkNodeDown
        expr: up{job="tidemark"} == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "The process has ended, hangs, or is cut off. 'tidemark cluster status' shows what the cluster lacks without it."

      - alert: TidemarkNodeRestarts
        expr: changes(process_start_time_seconds{job="tidemark"}[15m]) > 2
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has restarted {{ $value }} times within 15 minutes"
          description: "Its log says why it ends; 'tidemark explain cluster' shows what that causes."

      - alert: TidemarkNoActiveController
        expr: absent(kafka_controller_kafkacontroller_activecontrollercount{job="tidemark"} == 1)
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "No controller is active"
          description: "Most controllers are down or do not reach each other: no leader can be replaced and nothing can be changed. 'tidemark quorum describe' shows which ones are missing."

      - alert: TidemarkBrokerFenced
        expr: max(kafka_controller_kafkacontroller_fencedbrokercount{job="tidemark"} and kafka_controller_kafkacontroller_activecontrollercount{job="tidemark"} == 1) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} brokers are registered, but do not serve"
          description: "They are stopped or cannot reach the controllers. 'tidemark cluster status' names them; 'tidemark brokers unregister' removes one that will not come back."

      - alert: TidemarkClockDiffers
        expr: tidemark_clock_ahead_seconds{job="tidemark"} > 1 or tidemark_clock_ahead_seconds{job="tidemark"} < -1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value | humanizeDuration }} ahead of those of most nodes"
          description: "With a negative value it is behind. Timestamps that the node sets itself are wrong by as much. Let NTP or chrony set the clocks of all machines; 'tidemark cluster status' shows when they agree."

  - name: tidemark-partitions
    rules:
      - alert: TidemarkPartitionsWithoutLeader
        expr: max(kafka_controller_kafkacontroller_offlinepartitionscount{job="tidemark"} and kafka_controller_kafkacontroller_activecontrollercount{job="tidemark"} == 1) > 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions have no leader"
          description: "All of their replicas in sync are down: nobody can read or write them. 'tidemark explain cluster' names the brokers that are needed."

      - alert: TidemarkWritesRefused
        expr: sum by (topic) (kafka_cluster_partition_underminisr{job="tidemark"}) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.topic }} refuse writes with acks=all"
          description: "Fewer replicas than min.insync.replicas are in sync. 'tidemark explain topic {{ $labels.topic }}' says which are missing and why."

      - alert: TidemarkReplicasOutOfSync
        expr: sum by (topic) (kafka_cluster_partition_underreplicated{job="tidemark"}) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} partitions of {{ $labels.topic }} lack a replica in sync"
          description: "A broker is down, or does not keep up. 'tidemark explain topic {{ $labels.topic }}' says which one and why."

      - alert: TidemarkUncleanElection
        expr: increase(kafka_controller_controllerstats_uncleanleaderelections_total{job="tidemark"}[15m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "A replica that was out of sync became a leader"
          description: "Acknowledged records may be lost. The log of the active controller, {{ $labels.instance }}, names the partitions."

  - name: tidemark-disks
    rules:
      - alert: TidemarkDiskFull
        expr: tidemark_disk_full{job="tidemark"} == 1
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} is full"
          description: "The node refuses records until there is room. 'tidemark brokers list' shows the space of all brokers, and 'tidemark topics list' the large topics; 'tidemark records delete' and a lower retention.ms free some."

      # The nodes forecast an hour at most.
      - alert: TidemarkDiskFillsUp
        expr: tidemark_disk_full_in_seconds{job="tidemark"} < +Inf and tidemark_disk_full{job="tidemark"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} is full in {{ $value | humanizeDuration }}"
          description: "That is so if records keep coming as now. 'tidemark topics list' shows which topics are large; a lower retention.ms or 'tidemark reassign' makes room."

      - alert: TidemarkDiskNearlyFull
        expr: tidemark_disk_free_bytes{job="tidemark"} / tidemark_disk_size_bytes{job="tidemark"} < 0.05 and tidemark_disk_full{job="tidemark"} == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} has {{ $value | humanizePercentage }} of its space left"
          description: "A full disk refuses records. 'tidemark topics list' shows which topics are large; a lower retention.ms or 'tidemark reassign' makes room."

      - alert: TidemarkDiskStalled
        expr: tidemark_disk_stalled{job="tidemark"} == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} does not respond"
          description: "An operation hangs. Check the volume and the kernel's log; 'tidemark cluster status' shows what is affected."

      - alert: TidemarkDiskSlow
        expr: tidemark_disk_slow{job="tidemark"} == 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.directory }} on {{ $labels.instance }} is slow"
          description: "Compare its load with the volume's limits on throughput and IOPS; 'tidemark cluster status' shows what is affected."

      - alert: TidemarkDiskFailed
        expr: kafka_log_logmanager_offlinelogdirectorycount{job="tidemark"} > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $value }} log directories of {{ $labels.instance }} have failed"
          description: "The log of the node names them. 'tidemark explain cluster' shows which partitions that concerns."

      # A broker tries again at least once a minute, and a request ends after three.
      - alert: TidemarkRemoteStorageFails
        expr: increase(tidemark_remote_storage_failures_total{job="tidemark"}[5m]) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Requests of {{ $labels.instance }} to the remote storage keep failing"
          description: "Consumers of old records wait, and segments pile up on the disk. 'tidemark tier status' shows the cause, and how far the uploads are behind."

      - alert: TidemarkRemoteSegmentsDamaged
        expr: tidemark_remote_storage_damaged_segments{job="tidemark"} > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has found {{ $value }} segments missing or damaged in the remote storage"
          description: "Consumers cannot read their records. 'tidemark tier status' names the objects; restore them from a backup or an earlier version."

      - alert: TidemarkCertificateExpiresSoon
        expr: tidemark_certificate_expiry_timestamp_seconds{job="tidemark"} - time() < 14 * 86400 >= 86400
        labels:
          severity: warning
        annotations:
          summary: "The certificate {{ $labels.subject }} of the listener {{ $labels.listener }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Renew it and replace the file; the node needs no restart. 'tidemark security renew' renews those of 'tidemark security init'."

      - alert: TidemarkCertificateExpires
        expr: tidemark_certificate_expiry_timestamp_seconds{job="tidemark"} - time() < 86400
        labels:
          severity: critical
        annotations:
          summary: "The certificate {{ $labels.subject }} of the listener {{ $labels.listener }} on {{ $labels.instance }} expires within a day, or has expired"
          description: "New connections fail with an expired certificate. Renew it and replace the file; 'tidemark cluster status' shows which brokers that concerns."

      - alert: TidemarkMemoryBudgetLow
        expr: tidemark_memory_budget_used_bytes{job="tidemark"} / tidemark_memory_budget_limit_bytes{job="tidemark"} > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its memory budget for {{ $labels.kind }}"
          description: "At the limit it refuses new state of that kind. Give the node more memory, or raise memory.budget.{{ $labels.kind }}.bytes."

      - alert: TidemarkMemoryBudgetExhausted
        expr: increase(tidemark_memory_budget_refusals_total{job="tidemark"}[5m]) > 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} refuses new {{ $labels.kind }}: their memory budget is exhausted"
          description: "Existing clients are served. Give the node more memory, or raise memory.budget.{{ $labels.kind }}.bytes; 'tidemark cluster status' shows the use."

      - alert: TidemarkFewFilesLeft
        expr: process_open_fds{job="tidemark"} / process_max_fds{job="tidemark"} > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its limit of files open"
          description: "Without free ones it can neither accept clients nor open segments. Raise the limit: LimitNOFILE of the systemd unit, or 'ulimit -n'."

  - name: tidemark-groups
    rules:
      - alert: TidemarkGroupLate
        expr: max by (consumergroup, topic) (tidemark_consumergroup_lag_seconds{job="tidemark"}) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The group {{ $labels.consumergroup }} is {{ $value | humanizeDuration }} late with {{ $labels.topic }}"
          description: "'tidemark explain group GROUP' says whether it has no members, rebalances, or does not make progress."

      # It waits less than the five minutes after which a consumer that hangs leaves its group by default.
      - alert: TidemarkGroupNeverCommitted
        expr: max by (consumergroup, topic) (tidemark_consumergroup_uncommitted_lag{job="tidemark"}) > 0
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "The group {{ $labels.consumergroup }} has committed nothing in partitions of {{ $labels.topic }}, where up to {{ $value }} records wait"
          description: "A member hangs before its first commit, or began at the end and does not commit. 'tidemark explain group GROUP' names it."

  - name: tidemark-queues
    rules:
      - alert: TidemarkQueueLate
        expr: max by (group, topic) (tidemark_share_oldest_record_age_seconds{job="tidemark"}) > 300
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A record of {{ $labels.topic }} has waited for {{ $value | humanizeDuration }} in the queue {{ $labels.group }}"
          description: "'tidemark explain group GROUP' says whether it has no workers, a record is stuck, or its dead letters cannot be written."

      - alert: TidemarkQueueGrows
        expr: sum by (group, topic) (tidemark_share_backlog_records{job="tidemark"}) > 1000 and sum by (group, topic) (tidemark_share_backlog_records{job="tidemark"}) > sum by (group, topic) (tidemark_share_backlog_records{job="tidemark"} offset 15m)
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "The backlog of the queue {{ $labels.group }} in {{ $labels.topic }} has grown to {{ $value }} records"
          description: "Records arrive faster than its workers finish them. 'tidemark groups describe GROUP' shows the workers and what they hold."

      - alert: TidemarkQueueDeadLetters
        expr: sum by (group) (tidemark_share_dead_letters{job="tidemark"}) - (sum by (group) (tidemark_share_redriven_letters{job="tidemark"}) or 0 * sum by (group) (tidemark_share_dead_letters{job="tidemark"})) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The queue {{ $labels.group }} has up to {{ $value }} dead letters that were not sent back"
          description: "Workers have rejected the records, or they were delivered too often. 'tidemark groups redrive GROUP' shows what it would send back."

  - name: tidemark-registry
    rules:
      - alert: TidemarkRegistryUnavailable
        expr: tidemark_registry_up_to_date{job="tidemark"} == 0 or tidemark_registry_topic_problems{job="tidemark"} > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The schema registry of {{ $labels.instance }} accepts no changes, and may lack schemas"
          description: "Clients that need a new schema fail. Look for _schemas in 'tidemark cluster status', and in the node's log."

      - alert: TidemarkRegistryInvalidRecords
        expr: increase(tidemark_registry_invalid_records_total{job="tidemark"}[1h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has read malformed or conflicting records in _schemas"
          description: "Another registry or a producer has written to the topic; stop it. The node's log names the records."

  - name: tidemark-mirrors
    rules:
      - alert: TidemarkMirrorHalted
        expr: sum by (mirror, state) (tidemark_mirror_partitions{job="tidemark", state=~"diverged|overtaken|deleted|recreated|failed"}) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "The mirror {{ $labels.mirror }} has {{ $value }} partitions in the state {{ $labels.state }}"
          description: "Their records are not copied. 'tidemark mirror status {{ $labels.mirror }}' has the cause and the remedy."

      # "unless" also selects NaN, which stands for unknown.
      - alert: TidemarkMirrorLate
        expr: count by (mirror) (tidemark_mirror_lag_seconds{job="tidemark"} unless tidemark_mirror_lag_seconds{job="tidemark"} <= 300) unless on (mirror) tidemark_mirror_paused{job="tidemark"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The mirror {{ $labels.mirror }} is late by more than five minutes, or by an unknown time"
          description: "A failover would lose these records. 'tidemark mirror status {{ $labels.mirror }}' shows whether the source is unreachable, or the mirror throttled."

      - alert: TidemarkMirrorNotSynchronized
        expr: count by (mirror) ((tidemark_mirror_synchronization_age_seconds{job="tidemark"} unless tidemark_mirror_synchronization_age_seconds{job="tidemark"} <= 300) or tidemark_mirror_blocking_findings{job="tidemark"} > 0) unless on (mirror) tidemark_mirror_paused{job="tidemark"} == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The mirror {{ $labels.mirror }} lacks topics, configs, offsets or ACLs of its source"
          description: "'tidemark mirror status {{ $labels.mirror }}' lists what is not copied, and why."

  - name: tidemark-schedules
    rules:
      - alert: TidemarkSchedulesOverdue
        expr: max by (topic) (tidemark_schedules_overdue_seconds{job="tidemark"}) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Schedules of {{ $labels.topic }} are late by {{ $value | humanizeDuration }}"
          description: "They stay pending. 'tidemark explain topic {{ $labels.topic }}' shows whether the topic is paused, or why deliveries fail."

      - alert: TidemarkSchedulesHeld
        expr: sum by (topic) (tidemark_schedules_held{job="tidemark"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} schedules of {{ $labels.topic }} are not accepted by their targets"
          description: "They stay pending. 'tidemark explain topic {{ $labels.topic }}' names each target and the reason."

  - name: tidemark-audit
    rules:
      - alert: TidemarkAuditTrailStalled
        expr: sum(rate(tidemark_audit_events_written_total{job="tidemark"}[1m])) == 0 and max(tidemark_audit_metadata_backlog_bytes{job="tidemark"}) > 0 or sum(rate(tidemark_audit_write_failures_total{job="tidemark"}[1m])) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The audit topic takes no writes"
          description: "Events wait, and are lost when their queues are full. 'tidemark cluster status' has the cause."

  - name: tidemark-backup
    rules:
      - alert: TidemarkBackupLate
        expr: min(tidemark_backup_age_seconds{job="tidemark"}) > 2 * max(tidemark_backup_interval_seconds{job="tidemark"} > 0) + 600
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The cluster has completed no restore point for {{ $value | humanizeDuration }}"
          description: "A restore would lose all that was written since. 'tidemark backup status' has the cause."
