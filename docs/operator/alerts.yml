# Prometheus rules for a relay. The page "Monitoring" explains each metric.
groups:
  - name: posthouse
    rules:
      - alert: PosthouseDown
        expr: up{job="posthouse"} == 0
        for: 2m
        labels: { severity: page }
        annotations: { summary: "The relay {{ $labels.instance }} does not answer" }
      - alert: PosthouseMessagesWait
        expr: posthouse_lane_oldest_seconds > 600
        for: 5m
        labels: { severity: warn }
        annotations: { summary: "Messages for {{ $labels.relay }} have waited for {{ $value | humanizeDuration }}" }
      # Less than 14 days are left, and less than a quarter of the lifetime.
      - alert: PosthouseCertificateEnds
        expr: >-
          posthouse_certificate_expiry_timestamp_seconds - time() < clamp_max(
          (posthouse_certificate_expiry_timestamp_seconds - posthouse_certificate_start_timestamp_seconds) / 4, 14 * 86400)
        for: 1h
        labels: { severity: warn }
        annotations: { summary: "The certificate ends in {{ $value | humanizeDuration }}" }
      - alert: PosthouseCertificateNotRenewed
        expr: >-
          increase(posthouse_certificate_renewals_total{result="failed"}[12h]) > 0
          unless ignoring (result) increase(posthouse_certificate_renewals_total{result="done"}[12h]) > 0
        labels: { severity: warn }
        annotations: { summary: "The certificate authority refuses a new certificate; the relay's log says why" }
      - alert: PosthouseDiskSlow
        expr: histogram_quantile(0.99, sum by (le, instance) (rate(posthouse_store_commit_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels: { severity: warn }
        annotations: { summary: "Storing a message takes {{ $value | humanizeDuration }}" }
      - alert: PosthouseDiskFull
        expr: posthouse_disk_free_bytes / posthouse_disk_size_bytes < 0.1
        for: 10m
        labels: { severity: page }
        annotations: { summary: "Only {{ $value | humanizePercentage }} of the disk is free; a full disk stops new messages" }
      - alert: PosthouseFilesFull
        expr: posthouse_media_space_bytes < 1073741824
        for: 10m
        labels: { severity: warn }
        annotations: { summary: "New files will be refused soon: {{ $value | humanize1024 }}B are left" }
      - alert: PosthouseFilesDamaged
        expr: increase(posthouse_media_damaged_total[1d]) > 0
        labels: { severity: page }
        annotations: { summary: "The disk damages files" }
      - alert: PosthouseFilesFail
        expr: increase(posthouse_media_failures_total[1h]) > 0
        labels: { severity: warn }
        annotations: { summary: "The folder or bucket for files refuses requests, or does not answer: see `posthouse-relay status`" }
      - alert: PosthouseFilesMissing
        expr: posthouse_media_missing_files > 0
        labels: { severity: warn }
        annotations: { summary: "The file storage lacks {{ $value }} files that the store lists" }
      - alert: PosthouseFilesNotOwned
        expr: posthouse_media_owned == 0
        labels: { severity: warn }
        annotations: { summary: "The file storage does not belong to this store: see `posthouse-relay status`" }
      - alert: PosthouseRequestsFail
        expr: >-
          sum by (job) (rate(posthouse_http_requests_total{status=~"500|503"}[5m]))
          / sum by (job) (rate(posthouse_http_requests_total[5m])) > 0.05
        for: 10m
        labels: { severity: warn }
        annotations: { summary: "{{ $value | humanizePercentage }} of the requests fail: see `posthouse-relay status`" }
      # The rules for backups are by job, so that a takeover does not restart their time.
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
        annotations: { summary: "The relay has never had a backup: run `posthouse-relay backup create` every day" }
      - alert: PosthouseMessagesExpired
        expr: increase(posthouse_expired_total{queue=~"outbox|mailbox"}[1h]) > 0
        labels: { severity: warn }
        annotations: { summary: "Messages were given up after the retention time" }
      - alert: PosthouseRoomsDisagree
        expr: increase(posthouse_forks_total[1h]) > 0
        labels: { severity: page }
        annotations: { summary: "Relays disagree about a room: see `posthouse-relay rooms list`" }
      - alert: PosthouseKeysContradict
        expr: increase(posthouse_manifest_evidence_total[1h]) > 0
        labels: { severity: warn }
        annotations: { summary: "The keys of another relay contradict each other: see `posthouse-relay peers list`" }
      - alert: PosthouseRelayRestored
        expr: increase(posthouse_lane_restores_total[1h]) > 0
        labels: { severity: warn }
        annotations: { summary: "A relay was restored from a copy ({{ $labels.restored }}), so messages may be lost" }
      - alert: PosthousePeerRestricted
        expr: posthouse_peer_treatment > 0
        labels: { severity: warn }
        annotations: { summary: "{{ $labels.relay }} breaks rules, and is slowed or cut off" }
      - alert: PosthouseConnectionsTurnedAway
        expr: increase(posthouse_connections_turned_away_total[15m]) > 0
        labels: { severity: warn }
        annotations: { summary: "Connections are closed at once, because there are too many" }
      - alert: PosthouseFull
        expr: posthouse_load > 0.9
        for: 10m
        labels: { severity: warn }
        annotations: { summary: "The relay uses {{ $value | humanizePercentage }} of a limit" }
      - alert: PosthouseWakesFail
        expr: sum(increase(posthouse_wakes_total{outcome="failed"}[1h])) > 20 and sum(increase(posthouse_wakes_total{outcome="failed"}[1h])) > 0.2 * sum(increase(posthouse_wakes_total[1h]))
        for: 30m
        labels: { severity: warn }
        annotations: { summary: "A push service refuses wake-ups, or cannot be reached" }
      - alert: PosthouseCodesFail
        expr: increase(posthouse_codes_total{outcome="failed"}[15m]) > 0
        labels: { severity: warn }
        annotations: { summary: "New people get no codes: see the log" }
      - alert: PosthouseNoOwner
        expr: sum by (job) (posthouse_owner) == 0
        for: 1m
        labels: { severity: page }
        annotations: { summary: "No node is the owner, so nothing is accepted: run `posthouse-relay doctor`" }
