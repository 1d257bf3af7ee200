# promtool test rules infra/prometheus/holdfast.rules.test.yml
rule_files: [holdfast.rules.yml]
evaluation_interval: 15s
# Without this each run would evaluate them in another order, and alerts now and then see views of the turn before.
group_eval_order: [holdfast-views, holdfast-cluster, holdfast-nodes, holdfast-guests, holdfast-replication, holdfast-backups]

tests:
  - name: a healthy cluster raises nothing
    interval: 15s
    input_series:
      - {series: 'up{job="holdfast",instance="a:19095"}', values: '1x60'}
      - {series: 'holdfast_quorate{node="a",instance="a:19095"}', values: '1x60'}
      - {series: 'holdfast_decision_maker{node="a",instance="a:19095"}', values: '1x60'}
      - {series: 'holdfast_frozen{node="a",instance="a:19095"}', values: '0x60'}
      - {series: 'holdfast_lease_margin_seconds{node="a",instance="a:19095"}', values: '9.1x60'}
      - {series: 'holdfast_guard_margin_seconds{node="a",instance="a:19095"}', values: '4.2x60'}
      - {series: 'holdfast_log_lag_records{node="a",instance="a:19095"}', values: '3x60'}
      - {series: 'holdfast_node_state{node="a",state="live",instance="a:19095"}', values: '1x60'}
      - {series: 'holdfast_node_state{node="a",state="fenced",instance="a:19095"}', values: '0x60'}
      - {series: 'holdfast_guest_wanted{guest="db",instance="a:19095"}', values: '1x60'}
      - {series: 'holdfast_guest_answering{guest="db",instance="a:19095"}', values: '1x60'}
      - {series: 'holdfast_lapse_total{node="a",instance="a:19095"}', values: '0x60'}
    promql_expr_test:
      - {expr: 'count(ALERTS) or vector(0)', eval_time: 14m, exp_samples: [{labels: '{}', value: 0}]}

  - name: a guest that no other node could start is named, by the word of those that are quorate
    interval: 15s
    input_series:
      - {series: 'holdfast_quorate{node="b",instance="b:19095"}', values: '1x80'}
      - {series: 'holdfast_quorate{node="c",instance="c:19095"}', values: '0x80'}
      - {series: 'holdfast_guest_unprotected{guest="shop",instance="b:19095"}', values: '1x80'}
      - {series: 'holdfast_guest_unprotected{guest="db",instance="b:19095"}', values: '0x80'}
      - {series: 'holdfast_guest_unprotected{guest="db",instance="c:19095"}', values: '1x80'}
    alert_rule_test:
      - {eval_time: 14m, alertname: HoldfastGuestUnprotected}
      - eval_time: 16m
        alertname: HoldfastGuestUnprotected
        exp_alerts:
          - exp_labels: {severity: warning, guest: shop}
            exp_annotations:
              summary: No other node could start guest shop if its node fails.
              action: holdfast status names what each node lacks.

  - name: a missing mirror and a disarmed cluster are named
    interval: 15s
    input_series:
      - {series: 'holdfast_quorate{node="b",instance="b:19095"}', values: '1x80'}
      - {series: 'holdfast_quorate{node="c",instance="c:19095"}', values: '0x80'}
      - {series: 'holdfast_disarmed{node="b",instance="b:19095"}', values: '1x80'}
      - {series: 'holdfast_guest_mirror_missing{guest="shop",instance="b:19095"}', values: '1x80'}
      - {series: 'holdfast_guest_mirror_missing{guest="db",instance="b:19095"}', values: '0x80'}
      - {series: 'holdfast_guest_mirror_missing{guest="db",instance="c:19095"}', values: '1x80'}
    promql_expr_test:
      - expr: 'sum by (alertname, guest) (ALERTS{alertstate="firing"})'
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="HoldfastMirrorMissing", guest="shop"}', value: 1}
          - {labels: '{alertname="HoldfastDisarmed"}', value: 1}

  - name: a live node needs one usable fence level
    interval: 15s
    input_series:
      - {series: 'holdfast_quorate{node="b",instance="b:19095"}', values: '1x80'}
      - {series: 'holdfast_node_state{node="a",state="live",instance="b:19095"}', values: '1x80'}
      - {series: 'holdfast_node_state{node="b",state="live",instance="b:19095"}', values: '1x80'}
      - {series: 'holdfast_node_state{node="c",state="live",instance="b:19095"}', values: '0x80'}
      - {series: 'holdfast_fence_level_ok{node="a",level="bmc",instance="b:19095"}', values: '0x80'}
      - {series: 'holdfast_fence_level_ok{node="b",level="bmc",instance="b:19095"}', values: '0x80'}
      - {series: 'holdfast_fence_level_ok{node="b",level="pdu",instance="b:19095"}', values: '1x80'}
      - {series: 'holdfast_fence_level_ok{node="c",level="bmc",instance="b:19095"}', values: '0x80'}
    alert_rule_test:
      - {eval_time: 14m, alertname: HoldfastNoUsableFenceLevel}
      - eval_time: 16m
        alertname: HoldfastNoUsableFenceLevel
        exp_alerts:
          - exp_labels: {severity: warning, node: a}
            exp_annotations:
              summary: Node a has no usable fence level. Only its silence would fence it.
              action: holdfast fence check a

  - name: a node that is pulled is suspect, then fenced, by the word of those that are quorate
    interval: 15s
    input_series:
      - {series: 'holdfast_quorate{node="b",instance="b:19095"}', values: '1x20'}
      - {series: 'holdfast_node_state{node="a",state="suspect",instance="b:19095"}', values: '0 1 1 1 0x17'}
      - {series: 'holdfast_node_state{node="a",state="fenced",instance="b:19095"}', values: '0 0 0 0 1x17'}
      # Cut off: what it read last is no news.
      - {series: 'holdfast_quorate{node="c",instance="c:19095"}', values: '0x20'}
      - {series: 'holdfast_node_state{node="b",state="fenced",instance="c:19095"}', values: '1x20'}
    alert_rule_test:
      - eval_time: 45s
        alertname: HoldfastNodeSuspect
        exp_alerts:
          - exp_labels: {severity: warning, node: a, state: suspect}
            exp_annotations:
              summary: Node a is silent on a moving log and not fenced yet.
              action: "Look at the host; if it has no power: holdfast fence confirm a"
      - {eval_time: 45s, alertname: HoldfastNodeFenced}
      - {eval_time: 75s, alertname: HoldfastNodeSuspect}
      - eval_time: 75s
        alertname: HoldfastNodeFenced
        exp_alerts:
          - exp_labels: {severity: critical, node: a, state: fenced}
            exp_annotations:
              summary: Node a is fenced. Its guests run elsewhere, and one more failure may stop them.
              action: "holdfast why a; repair it and start it again"

  - name: guests on promises are not called down, and a short lease is no alarm while there are promises
    interval: 15s
    input_series:
      # The log takes no heartbeats of a. The services of c are away.
      - {series: 'holdfast_on_promises{node="a",instance="a:19095"}', values: '1x20'}
      - {series: 'holdfast_lease_margin_seconds{node="a",instance="a:19095"}', values: '0x20'}
      - {series: 'holdfast_guard_margin_seconds{node="a",instance="a:19095"}', values: '9x20'}
      - {series: 'holdfast_quorate{node="b",instance="b:19095"}', values: '1x20'}
      - {series: 'holdfast_lease_margin_seconds{node="b",instance="b:19095"}', values: '1.5 0 1.5x18'}
      - {series: 'holdfast_promised{node="b",instance="b:19095"}', values: '1x20'}
      - {series: 'holdfast_node_state{node="c",state="suspect",instance="b:19095"}', values: '1x20'}
      - {series: 'holdfast_node_on_promises{node="c",instance="b:19095"}', values: '1x20'}
    promql_expr_test:
      - expr: 'sum by (alertname, node) (ALERTS{alertstate="firing"})'
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="HoldfastOnPromises", node="a"}', value: 1}
          - {labels: '{alertname="HoldfastOnPromises", node="c"}', value: 1}

  - name: missing promises, a lost path to a live node and repeated silences are named
    interval: 15s
    input_series:
      - {series: 'holdfast_quorate{node="a",instance="a:19095"}', values: '1x30'}
      - {series: 'holdfast_promised{node="a",instance="a:19095"}', values: '0x30'}
      - {series: 'holdfast_node_state{node="b",state="live",instance="a:19095"}', values: '1x30'}
      - {series: 'holdfast_node_state{node="c",state="live",instance="a:19095"}', values: '0x30'}
      - {series: 'holdfast_paths_lost{node="a",peer="b",instance="a:19095"}', values: '1x30'}
      - {series: 'holdfast_paths_lost{node="a",peer="c",instance="a:19095"}', values: '1x30'}
      - {series: 'holdfast_suspect_total{node="b",instance="a:19095"}', values: '0 1 1 2 3 4x25'}
    promql_expr_test:
      - expr: 'sum by (alertname, node, peer) (ALERTS{alertstate="firing"})'
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="HoldfastNoPromises", node="a"}', value: 1}
          - {labels: '{alertname="HoldfastPathLost", node="a", peer="b"}', value: 1}
          - {labels: '{alertname="HoldfastNodeSilentAgainAndAgain", node="b"}', value: 1}

  - name: a majority that is lost is told at once, and when nobody is left to tell of it too
    interval: 15s
    input_series:
      - {series: 'holdfast_quorate{node="a",instance="a:19095"}', values: '1 0x6 _x10'}
    alert_rule_test:
      - {eval_time: 15s, alertname: HoldfastNotQuorate}
      - eval_time: 1m
        alertname: HoldfastNotQuorate
        exp_alerts: &lost
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: No node sees a majority. Nothing is started or moved.
              action: "Bring nodes back. See: holdfast status, holdfast doctor"
      - {eval_time: 10m, alertname: HoldfastNotQuorate, exp_alerts: *lost}

  - name: nobody decides, and the log is in doubt
    interval: 15s
    input_series:
      - {series: 'holdfast_quorate{node="a",instance="a:19095"}', values: '1x20'}
      - {series: 'holdfast_decision_maker{node="a",instance="a:19095"}', values: '0x20'}
      - {series: 'holdfast_frozen{node="a",instance="a:19095"}', values: '1x20'}
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="HoldfastNobodyDecides"}', value: 1}
          - {labels: '{alertname="HoldfastFrozen"}', value: 1}

  - name: a node in trouble says of itself what is wrong
    interval: 15s
    input_series:
      - {series: 'up{job="holdfast",instance="c:19095"}', values: '0x40'}
      - {series: 'holdfast_quorate{node="a",instance="a:19095"}', values: '1x40'}
      - {series: 'holdfast_lease_margin_seconds{node="a",instance="a:19095"}', values: '9 9 2.5 9x37'}
      - {series: 'holdfast_guard_margin_seconds{node="a",instance="a:19095"}', values: '0x40'}
      - {series: 'holdfast_lease_margin_seconds{node="b",instance="b:19095"}', values: '0x40'}
      - {series: 'holdfast_guard_margin_seconds{node="b",instance="b:19095"}', values: '0x40'}
      - {series: 'holdfast_log_lag_records{node="b",instance="b:19095"}', values: '101x40'}
      - {series: 'holdfast_heartbeat_ack_seconds_bucket{node="a",le="1.0",instance="a:19095"}', values: '0+10x40'}
      - {series: 'holdfast_heartbeat_ack_seconds_bucket{node="a",le="2.0",instance="a:19095"}', values: '0+15x40'}
      - {series: 'holdfast_heartbeat_ack_seconds_bucket{node="a",le="+Inf",instance="a:19095"}', values: '0+15x40'}
      - {series: 'holdfast_lapse_total{node="b",instance="a:19095"}', values: '0 0 1 1 2 3 3x34'}
      - {series: 'holdfast_pool_state{node="a",pool="tank",state="degraded",instance="a:19095"}', values: '1x40'}
      - {series: 'holdfast_pool_used_bytes{node="a",pool="tank",instance="a:19095"}', values: '81x40'}
      - {series: 'holdfast_pool_size_bytes{node="a",pool="tank",instance="a:19095"}', values: '100x40'}
    promql_expr_test:
      - expr: 'sum by (alertname, node) (ALERTS{alertstate="firing"})'
        eval_time: 4m45s
        exp_samples:
          - {labels: '{alertname="HoldfastNodeSilent"}', value: 1}
          - {labels: '{alertname="HoldfastNoLease", node="b"}', value: 1}
          - {labels: '{alertname="HoldfastLeaseMarginLow", node="a"}', value: 1}
          - {labels: '{alertname="HoldfastGuardNotFed", node="a"}', value: 1}
          - {labels: '{alertname="HoldfastBehindTheLog", node="b"}', value: 1}
          - {labels: '{alertname="HoldfastNodeLapsesAgainAndAgain", node="b"}', value: 1}
          - {labels: '{alertname="HoldfastPoolNotOnline", node="a"}', value: 1}
      - expr: 'sum by (alertname, node) (ALERTS{alertstate="firing", alertname=~"HoldfastSlow.*|HoldfastPoolFills"})'
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="HoldfastSlowAcknowledgements", node="a"}', value: 1}
          - {labels: '{alertname="HoldfastPoolFills", node="a"}', value: 1}

  - name: a guest that does not come back is away, one that was given up is in error, one that nobody wants is neither
    interval: 15s
    input_series:
      - {series: 'holdfast_quorate{node="a",instance="a:19095"}', values: '1x20'}
      - {series: 'holdfast_guest_wanted{guest="db",instance="a:19095"}', values: '1x20'}
      - {series: 'holdfast_guest_answering{guest="db",instance="a:19095"}', values: '1 0x19'}
      - {series: 'holdfast_guest_wanted{guest="web",instance="a:19095"}', values: '0x20'}
      - {series: 'holdfast_guest_answering{guest="web",instance="a:19095"}', values: '0x20'}
      - {series: 'holdfast_guest_phase{guest="web",phase="errored",instance="a:19095"}', values: '1x20'}
      # Cut off, and still sure that it runs.
      - {series: 'holdfast_quorate{node="c",instance="c:19095"}', values: '0x20'}
      - {series: 'holdfast_guest_answering{guest="db",instance="c:19095"}', values: '1x20'}
    promql_expr_test:
      - expr: 'sum by (alertname, guest) (ALERTS{alertstate="firing"})'
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="HoldfastGuestAway", guest="db"}', value: 1}
          - {labels: '{alertname="HoldfastGuestInError", guest="web"}', value: 1}

  - name: a failover is told once however many nodes counted it, and when it was slow
    interval: 15s
    input_series:
      - {series: 'holdfast_failover_duration_seconds_count{guest="db",instance="a:19095"}', values: '0 0 1x20'}
      - {series: 'holdfast_failover_duration_seconds_count{guest="db",instance="b:19095"}', values: '0 0 1x20'}
      - {series: 'holdfast_failover_duration_seconds_bucket{guest="db",le="30.0",instance="a:19095"}', values: '0x22'}
      - {series: 'holdfast_failover_duration_seconds_bucket{guest="db",le="30.0",instance="b:19095"}', values: '0x22'}
    promql_expr_test:
      - expr: 'sum by (alertname, guest) (ALERTS{alertstate="firing", alertname!="HoldfastNotQuorate"})'
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="HoldfastFailedOver", guest="db"}', value: 1}
          - {labels: '{alertname="HoldfastFailoverSlow", guest="db"}', value: 1}

  - name: copies that grow old, fail or are paused
    interval: 1m
    input_series:
      - {series: 'holdfast_quorate{node="a",instance="a:19095"}', values: '1x90'}
      - {series: 'holdfast_replication_rpo_seconds{guest="db",node="a",instance="a:19095"}', values: '0+60x90'}
      - {series: 'holdfast_replication_age_seconds{guest="db",node="a",target="b",instance="a:19095"}', values: '0+60x90'}
      - {series: 'holdfast_replication_consecutive_failures{guest="db",node="a",target="b",instance="a:19095"}', values: '0+1x90'}
      - {series: 'holdfast_replication_paused{guest="db",node="a",target="b",instance="a:19095"}', values: '1x90'}
    promql_expr_test:
      - {expr: 'sum by (alertname) (ALERTS{alertstate="firing"})', eval_time: 2m, exp_samples: []}
      - expr: 'sum by (alertname) (ALERTS{alertstate="firing"})'
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="HoldfastWouldLoseTooMuch"}', value: 1}
          - {labels: '{alertname="HoldfastCopyOld"}', value: 1}
          - {labels: '{alertname="HoldfastReplicationFails"}', value: 1}
          - {labels: '{alertname="HoldfastReplicationPaused"}', value: 1}

  - name: a certificate that ends within a month is to be renewed
    interval: 15s
    input_series:
      - {series: 'holdfast_certificate_valid_seconds{node="a",service="broker",instance="a:19095"}', values: '864000x40'}
      - {series: 'holdfast_certificate_valid_seconds{node="a",service="quorum",instance="a:19095"}', values: '8640000x40'}
    alert_rule_test:
      - eval_time: 8m
        alertname: HoldfastCertificateExpires
        exp_alerts:
          - exp_labels: {severity: warning, node: a, service: broker}
            exp_annotations:
              summary: "The certificate of broker on node a is valid for 10d 0h 0m 0s."
              action: "holdfast security renew a"

  - name: a disk that will be full within two weeks is told long before, and one that has room is not
    interval: 10m
    input_series:
      - {series: 'holdfast_log_disk_size_bytes{node="a",instance="a:19095"}', values: '200000000000x200'}
      - {series: 'holdfast_log_disk_free_bytes{node="a",instance="a:19095"}', values: '100000000000-100000000x200'}
      - {series: 'holdfast_log_disk_size_bytes{node="b",instance="b:19095"}', values: '200000000000x200'}
      - {series: 'holdfast_log_disk_free_bytes{node="b",instance="b:19095"}', values: '100000000000-1000000x200'}
    promql_expr_test:
      - expr: 'sum by (alertname, node) (ALERTS{alertstate="firing", alertname!="HoldfastNotQuorate"})'
        eval_time: 25h
        exp_samples:
          - {labels: '{alertname="HoldfastLogDiskFills", node="a"}', value: 1}

  - name: backups in trouble are told by nodes that are quorate, and sound ones are not
    interval: 1m
    input_series:
      - {series: 'holdfast_quorate{node="a",instance="a:19095"}', values: '1x50'}
      - {series: 'holdfast_quorate{node="c",instance="c:19095"}', values: '0x50'}
      - {series: 'holdfast_backup_late{guest="db",target="old",instance="a:19095"}', values: '1x50'}
      - {series: 'holdfast_backup_late{guest="web",target="vault",instance="a:19095"}', values: '0x50'}
      - {series: 'holdfast_backup_failed{guest="db",target="old",instance="a:19095"}', values: '1x50'}
      - {series: 'holdfast_backup_failed{guest="web",target="vault",instance="a:19095"}', values: '0x50'}
      - {series: 'holdfast_backup_proof_failed{guest="db",target="old",instance="a:19095"}', values: '1x50'}
      - {series: 'holdfast_backup_proof_failed{guest="web",target="vault",instance="a:19095"}', values: '0x50'}
      - {series: 'holdfast_backup_target_allows_deletion{guest="db",target="old",instance="a:19095"}', values: '1x50'}
      - {series: 'holdfast_backup_target_allows_deletion{guest="web",target="vault",instance="a:19095"}', values: '0x50'}
      - {series: 'holdfast_backup_proof_age_seconds{guest="db",target="old",instance="a:19095"}', values: '201x50'}
      - {series: 'holdfast_backup_proof_age_seconds{guest="web",target="vault",instance="a:19095"}', values: '199x50'}
      - {series: 'holdfast_backup_proof_interval_seconds{guest="db",target="old",instance="a:19095"}', values: '100x50'}
      - {series: 'holdfast_backup_proof_interval_seconds{guest="web",target="vault",instance="a:19095"}', values: '100x50'}
      - {series: 'holdfast_backup_age_seconds{guest="db",target="old",instance="a:19095"}', values: '5x50'}
      - {series: 'holdfast_backup_age_seconds{guest="web",target="vault",instance="a:19095"}', values: '5x50'}
      - {series: 'holdfast_backup_added_bytes{guest="db",target="old",instance="a:19095"}', values: '10x50'}
      - {series: 'holdfast_backup_added_bytes{guest="web",target="vault",instance="a:19095"}', values: '10x50'}
      - {series: 'holdfast_backup_target_free_bytes{guest="db",target="old",instance="a:19095"}', values: '139x50'}
      - {series: 'holdfast_backup_target_free_bytes{guest="web",target="vault",instance="a:19095"}', values: '141x50'}
      - {series: 'holdfast_backup_late{guest="web",target="vault",instance="c:19095"}', values: '1x50'}
      - {series: 'holdfast_backup_age_seconds{guest="new",target="vault",instance="a:19095"}', values: '5x50'}
      - {series: 'holdfast_backup_proof_interval_seconds{guest="new",target="vault",instance="a:19095"}', values: '100x50'}
    promql_expr_test:
      - expr: 'sum by (alertname, alertstate, guest, target) (ALERTS)'
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="HoldfastBackupLate", alertstate="firing", guest="db", target="old"}', value: 1}
          - {labels: '{alertname="HoldfastBackupFails", alertstate="firing", guest="db", target="old"}', value: 1}
          - {labels: '{alertname="HoldfastBackupProofFailed", alertstate="firing", guest="db", target="old"}', value: 1}
          - {labels: '{alertname="HoldfastBackupTargetAllowsDeletion", alertstate="firing", target="old"}', value: 1}
          - {labels: '{alertname="HoldfastBackupNotProven", alertstate="firing", guest="db"}', value: 1}
          - {labels: '{alertname="HoldfastBackupNeverProven", alertstate="pending", guest="new"}', value: 1}
          - {labels: '{alertname="HoldfastBackupTargetFills", alertstate="pending", target="old"}', value: 1}
