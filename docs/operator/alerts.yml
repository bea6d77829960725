# Prometheus alert rules for a Posthouse relay. monitoring.md explains the metrics.
groups:
  - name: posthouse
    rules:
      - alert: PosthouseDown
        expr: up{job="posthouse"} == 0
        for: 2m
        labels: { severity: page }
        annotations: { summary: "The relay {{ $labels.instance }} is not responding" }
      - alert: PosthouseMessagesWait
        expr: posthouse_lane_oldest_seconds > 600
        for: 5m
        labels: { severity: warn }
        annotations: { summary: "Messages for {{ $labels.relay }} have been waiting for {{ $value | humanizeDuration }}" }
      # Fires when less than 14 days and less than a quarter of the certificate's lifetime remain.
      - alert: PosthouseCertificateEnds
        expr: >-
          posthouse_certificate_expiry_timestamp_seconds - time() < clamp_max(
          (posthouse_certificate_expiry_timestamp_seconds - posthouse_certificate_start_timestamp_seconds) / 4, 14 * 86400)
        for: 1h
        labels: { severity: warn }
        annotations: { summary: "The TLS certificate expires in {{ $value | humanizeDuration }}" }
      - alert: PosthouseCertificateNotRenewed
        expr: >-
          increase(posthouse_certificate_renewals_total{result="failed"}[12h]) > 0
          unless ignoring (result) increase(posthouse_certificate_renewals_total{result="done"}[12h]) > 0
        labels: { severity: warn }
        annotations: { summary: "The TLS certificate could not be renewed. The relay's log gives the reason" }
      - alert: PosthouseDiskSlow
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(posthouse_store_commit_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warn }
        annotations: { summary: "The disk is slow. Storing a message takes {{ $value | humanizeDuration }} (99th percentile)" }
      - alert: PosthouseDiskFull
        expr: posthouse_disk_free_bytes / posthouse_disk_size_bytes < 0.1
        for: 10m
        labels: { severity: page }
        annotations: { summary: "Only {{ $value | humanizePercentage }} of the disk is free. If it fills up, the relay cannot accept messages" }
      - alert: PosthouseFilesFull
        expr: posthouse_media_space_bytes < 1073741824
        for: 10m
        labels: { severity: warn }
        annotations: { summary: "Only {{ $value | humanize1024 }}B is left for attachments. The relay will soon reject new files" }
      - alert: PosthouseFilesDamaged
        expr: increase(posthouse_media_damaged_total[1d]) > 0
        labels: { severity: page }
        annotations: { summary: "The disk is corrupting stored files" }
      - alert: PosthouseFilesFail
        expr: increase(posthouse_media_failures_total[1h]) > 0
        labels: { severity: warn }
        annotations: { summary: "The file storage is rejecting requests or not responding. Run `posthouse-relay status`" }
      - alert: PosthouseFilesMissing
        expr: posthouse_media_missing_files > 0
        labels: { severity: warn }
        annotations: { summary: "{{ $value }} files that the database lists are missing from the file storage" }
      - alert: PosthouseFilesNotOwned
        expr: posthouse_media_owned == 0
        labels: { severity: warn }
        annotations: { summary: "The file storage does not belong to this relay's database. Run `posthouse-relay status`" }
      - alert: PosthouseRequestsFail
        expr: >-
          sum by (job) (rate(posthouse_http_requests_total{status=~"500|503"}[5m]))
          / sum by (job) (rate(posthouse_http_requests_total[5m])) > 0.05
        for: 10m
        labels: { severity: warn }
        annotations: { summary: "{{ $value | humanizePercentage }} of client requests are failing. Run `posthouse-relay status`" }
      # The backup rules aggregate by job, so that their timers do not restart when another cluster node takes over.
      - alert: PosthouseBackupOld
        expr: time() - max by (job) (posthouse_last_backup_timestamp_seconds) > 36 * 3600
        for: 1h
        labels: { severity: warn }
        annotations: { summary: "The last backup is {{ $value | humanizeDuration }} old" }
      # Remove this rule if you make backups without `posthouse-relay backup create`.
      - alert: PosthouseNoBackup
        expr: count by (job) (up{job="posthouse"} == 1) unless on (job) posthouse_last_backup_timestamp_seconds
        for: 36h
        labels: { severity: warn }
        annotations: { summary: "The relay has never been backed up. Run `posthouse-relay backup create` every day" }
      - alert: PosthouseMessagesExpired
        expr: increase(posthouse_expired_total{queue=~"outbox|mailbox"}[1h]) > 0
        labels: { severity: warn }
        annotations: { summary: "Messages expired before they could be delivered" }
      - alert: PosthouseRoomsDisagree
        expr: increase(posthouse_forks_total[1h]) > 0
        labels: { severity: page }
        annotations: { summary: "Relays disagree about the state of a chat. Run `posthouse-relay rooms list`" }
      - alert: PosthouseKeysContradict
        expr: increase(posthouse_manifest_evidence_total[1h]) > 0
        labels: { severity: warn }
        annotations: { summary: "Another relay has published conflicting keys. Run `posthouse-relay peers list`" }
      - alert: PosthouseRelayRestored
        expr: increase(posthouse_lane_restores_total[1h]) > 0
        labels: { severity: warn }
        annotations: { summary: "A relay was restored from a backup ({{ $labels.restored }}), so messages may have been lost" }
      - alert: PosthousePeerRestricted
        expr: posthouse_peer_treatment > 0
        labels: { severity: warn }
        annotations: { summary: "{{ $labels.relay }} has broken protocol rules, and has been slowed down or disconnected" }
      - alert: PosthouseConnectionsTurnedAway
        expr: increase(posthouse_connections_turned_away_total[15m]) > 0
        labels: { severity: warn }
        annotations: { summary: "The relay is rejecting connections because a connection limit has been reached" }
      - alert: PosthouseFull
        expr: posthouse_load > 0.9
        for: 10m
        labels: { severity: warn }
        annotations: { summary: "The relay is at {{ $value | humanizePercentage }} of its capacity for connections, pending writes or CPU" }
      - alert: PosthouseWakesFail
        expr: sum(increase(posthouse_wakes_total{outcome="failed"}[1h])) > 20 and sum(increase(posthouse_wakes_total{outcome="failed"}[1h])) > 0.2 * sum(increase(posthouse_wakes_total[1h]))
        for: 30m
        labels: { severity: warn }
        annotations: { summary: "A push service is rejecting wake-ups or cannot be reached" }
      - alert: PosthouseCodesFail
        expr: increase(posthouse_codes_total{outcome="failed"}[15m]) > 0
        labels: { severity: warn }
        annotations: { summary: "Registration codes could not be sent. The relay's log gives the reason" }
      - alert: PosthouseNoOwner
        expr: sum by (job) (posthouse_owner) == 0
        for: 1m
        labels: { severity: page }
        annotations: { summary: "No cluster node is the owner, so the relay is not accepting messages. Run `posthouse-relay doctor`" }
      - alert: PosthouseShardNotHeld
        expr: sum by (job, shard) (posthouse_shard_held) == 0
        for: 1m
        labels: { severity: page }
        annotations: { summary: "No node serves shard {{ $labels.shard }}, so its accounts can neither send nor receive. Run `posthouse-relay doctor`" }
      # One alert for each receiver, however many lanes lead to it.
      - alert: PosthouseShardLaneLags
        expr: max by (job, to) (posthouse_shard_lane_oldest_seconds) > 30
        for: 2m
        labels: { severity: warn }
        annotations: { summary: "Messages for the part `{{ $labels.to }}` of the store have been waiting for {{ $value | humanizeDuration }}. Run `posthouse-relay status`" }
