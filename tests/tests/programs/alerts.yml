# Cases for `promtool test rules`. Each names all alarms that are on at a time.
rule_files: [../../../docs/operator/alerts.yml]
evaluation_interval: 5m
tests:
  - name: the first event of each counter
    interval: 1m
    input_series:
      - { series: 'posthouse_media_damaged_total', values: 0x4 1x5 }
      - { series: 'posthouse_media_failures_total', values: 0x4 1x5 }
      - { series: 'posthouse_forks_total', values: 0x4 1x5 }
      - { series: 'posthouse_manifest_evidence_total', values: 0x4 1x5 }
      - { series: 'posthouse_connections_turned_away_total', values: 0x4 1x5 }
      - { series: 'posthouse_lane_restores_total{restored="there"}', values: 0x4 1x5 }
      - { series: 'posthouse_expired_total{queue="outbox"}', values: 0x4 1x5 }
      - { series: 'posthouse_codes_total{channel="email", outcome="failed"}', values: 0x4 1x5 }
      - { series: 'posthouse_certificate_renewals_total{result="failed"}', values: 0x4 1x5 }
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: []
      - expr: *firing
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="PosthouseFilesDamaged"}', value: 1 }
          - { labels: '{alertname="PosthouseFilesFail"}', value: 1 }
          - { labels: '{alertname="PosthouseRoomsDisagree"}', value: 1 }
          - { labels: '{alertname="PosthouseKeysContradict"}', value: 1 }
          - { labels: '{alertname="PosthouseConnectionsTurnedAway"}', value: 1 }
          - { labels: '{alertname="PosthouseRelayRestored"}', value: 1 }
          - { labels: '{alertname="PosthouseMessagesExpired"}', value: 1 }
          - { labels: '{alertname="PosthouseCodesFail"}', value: 1 }
          - { labels: '{alertname="PosthouseCertificateNotRenewed"}', value: 1 }
  - name: a renewal that succeeds at the second attempt
    interval: 1m
    input_series:
      - { series: 'posthouse_certificate_renewals_total{result="failed"}', values: 0 1x9 }
      - { series: 'posthouse_certificate_renewals_total{result="done"}', values: 0x5 1x4 }
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: []
  - name: gauges that are fine for 10 minutes, and then not
    interval: 1m
    input_series:
      - { series: 'up{job="posthouse"}', values: 1x10 0x59 }
      - { series: 'posthouse_owner', values: 1x10 0x59 }
      - { series: 'posthouse_lane_oldest_seconds', values: 0x10 601x59 }
      - { series: 'posthouse_disk_size_bytes', values: 100x70 }
      - { series: 'posthouse_disk_free_bytes', values: 50x10 9x59 }
      - { series: 'posthouse_media_space_bytes', values: 2000000000x10 1000x59 }
      - { series: 'posthouse_media_missing_files', values: 0x10 1x59 }
      - { series: 'posthouse_media_owned', values: 1x10 0x59 }
      - { series: 'posthouse_peer_treatment', values: 0x10 1x59 }
      - { series: 'posthouse_load', values: 0.5x10 0.95x59 }
      - { series: 'posthouse_store_commit_seconds_bucket{le="0.05"}', values: 0+10x10 100x59 }
      - { series: 'posthouse_store_commit_seconds_bucket{le="1"}', values: 0+10x70 }
      - { series: 'posthouse_store_commit_seconds_bucket{le="+Inf"}', values: 0+10x70 }
      - { series: 'posthouse_http_requests_total{status="200"}', values: 0+100x70 }
      - { series: 'posthouse_http_requests_total{status="503"}', values: 0x10 10+10x59 }
      - { series: 'posthouse_wakes_total{outcome="sent"}', values: 0+1x70 }
      - { series: 'posthouse_wakes_total{outcome="failed"}', values: 0x10 5+5x59 }
    promql_expr_test:
      - expr: *firing
        eval_time: 10m
        exp_samples: []
      - expr: *firing
        eval_time: 70m
        exp_samples:
          - { labels: '{alertname="PosthouseDown"}', value: 1 }
          - { labels: '{alertname="PosthouseNoOwner"}', value: 1 }
          - { labels: '{alertname="PosthouseMessagesWait"}', value: 1 }
          - { labels: '{alertname="PosthouseDiskFull"}', value: 1 }
          - { labels: '{alertname="PosthouseFilesFull"}', value: 1 }
          - { labels: '{alertname="PosthouseFilesMissing"}', value: 1 }
          - { labels: '{alertname="PosthouseFilesNotOwned"}', value: 1 }
          - { labels: '{alertname="PosthousePeerRestricted"}', value: 1 }
          - { labels: '{alertname="PosthouseFull"}', value: 1 }
          - { labels: '{alertname="PosthouseDiskSlow"}', value: 1 }
          - { labels: '{alertname="PosthouseRequestsFail"}', value: 1 }
          - { labels: '{alertname="PosthouseWakesFail"}', value: 1 }
  - name: a certificate of 6 days with 2 left
    interval: 5m
    input_series:
      - { series: 'posthouse_certificate_expiry_timestamp_seconds', values: 172800x18 }
      - { series: 'posthouse_certificate_start_timestamp_seconds', values: "-345600+0x18" }
    promql_expr_test:
      - expr: *firing
        eval_time: 90m
        exp_samples: []
  - name: a certificate of 6 days with 1.25 left
    interval: 5m
    input_series:
      - { series: 'posthouse_certificate_expiry_timestamp_seconds', values: 108000x18 }
      - { series: 'posthouse_certificate_start_timestamp_seconds', values: "-410400+0x18" }
    promql_expr_test:
      - expr: *firing
        eval_time: 90m
        exp_samples:
          - { labels: '{alertname="PosthouseCertificateEnds"}', value: 1 }
  - name: a certificate of 45 days with 13.5 left
    interval: 5m
    input_series:
      - { series: 'posthouse_certificate_expiry_timestamp_seconds', values: 1166400x18 }
      - { series: 'posthouse_certificate_start_timestamp_seconds', values: "-2721600+0x18" }
    promql_expr_test:
      - expr: *firing
        eval_time: 90m
        exp_samples: []
  - name: a certificate of 45 days with 11 left
    interval: 5m
    input_series:
      - { series: 'posthouse_certificate_expiry_timestamp_seconds', values: 950400x18 }
      - { series: 'posthouse_certificate_start_timestamp_seconds', values: "-2937600+0x18" }
    promql_expr_test:
      - expr: *firing
        eval_time: 90m
        exp_samples:
          - { labels: '{alertname="PosthouseCertificateEnds"}', value: 1 }
  - name: a certificate of 90 days with 15 left
    interval: 5m
    input_series:
      - { series: 'posthouse_certificate_expiry_timestamp_seconds', values: 1296000x18 }
      - { series: 'posthouse_certificate_start_timestamp_seconds', values: "-6480000+0x18" }
    promql_expr_test:
      - expr: *firing
        eval_time: 90m
        exp_samples: []
  - name: a certificate of 90 days with 13 left
    interval: 5m
    input_series:
      - { series: 'posthouse_certificate_expiry_timestamp_seconds', values: 1123200x18 }
      - { series: 'posthouse_certificate_start_timestamp_seconds', values: "-6652800+0x18" }
    promql_expr_test:
      - expr: *firing
        eval_time: 90m
        exp_samples:
          - { labels: '{alertname="PosthouseCertificateEnds"}', value: 1 }
  - name: a backup grows old while the owner changes
    interval: 5m
    input_series:
      - { series: 'posthouse_last_backup_timestamp_seconds{job="posthouse", instance="one"}', values: 0x438 stale }
      - { series: 'posthouse_last_backup_timestamp_seconds{job="posthouse", instance="two"}', values: _x439 0x10 }
    promql_expr_test:
      - expr: *firing
        eval_time: 36h
        exp_samples: []
      - expr: *firing
        eval_time: 37h10m
        exp_samples:
          - { labels: '{alertname="PosthouseBackupOld"}', value: 1 }
  - name: there never was a backup
    interval: 5m
    input_series:
      - { series: 'up{job="posthouse"}', values: 1x440 }
    promql_expr_test:
      - expr: *firing
        eval_time: 35h
        exp_samples: []
      - expr: *firing
        eval_time: 36h10m
        exp_samples:
          - { labels: '{alertname="PosthouseNoBackup"}', value: 1 }
  - name: one shard moves to another node, and later another one fails
    interval: 1m
    input_series:
      - { series: 'posthouse_shard_held{job="posthouse", instance="one", shard="1"}', values: 1x2 0x30 }
      - { series: 'posthouse_shard_held{job="posthouse", instance="two", shard="1"}', values: 0x2 1x30 }
      - { series: 'posthouse_shard_held{job="posthouse", instance="one", shard="2"}', values: 0x33 }
      - { series: 'posthouse_shard_held{job="posthouse", instance="two", shard="2"}', values: 1x15 0x17 }
      - { series: 'posthouse_shard_lane_oldest_seconds{job="posthouse", from="1", to="2"}', values: 1x15 60+60x17 }
      - { series: 'posthouse_shard_lane_oldest_seconds{job="posthouse", from="owner", to="2"}', values: 0x15 60+60x17 }
    promql_expr_test:
      - expr: *firing
        eval_time: 15m
        exp_samples: []
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PosthouseShardNotHeld"}', value: 1 }
          - { labels: '{alertname="PosthouseShardLaneLags"}', value: 1 }
