# Recorded views and alerts of a Holdfast cluster. Scrape http://NODE:19095/metrics of every node at 15 s or faster, as
# the job "holdfast". Tested by holdfast.rules.test.yml.
#
# Every node tells what it reads on the log. One that is cut off tells what it read last: the recorded views take only
# the word of nodes that are quorate. Counters are each node's own, so the most that any of them counted is taken.
groups:
  - name: holdfast-views
    rules:
      - record: holdfast:node_state:max
        expr: max by (node, state) (holdfast_node_state and on (instance) (holdfast_quorate == 1))
      - record: holdfast:node_on_promises:max
        expr: max by (node) (holdfast_node_on_promises and on (instance) (holdfast_quorate == 1))
      - record: holdfast:fence_level_ok:max
        expr: max by (node) (holdfast_fence_level_ok and on (instance) (holdfast_quorate == 1))
      - record: holdfast:guest_wanted:max
        expr: max by (guest) (holdfast_guest_wanted and on (instance) (holdfast_quorate == 1))
      - record: holdfast:guest_answering:max
        expr: max by (guest) (holdfast_guest_answering and on (instance) (holdfast_quorate == 1))
      - record: holdfast:guest_phase:max
        expr: max by (guest, phase) (holdfast_guest_phase and on (instance) (holdfast_quorate == 1))

  - name: holdfast-cluster
    rules:
      - alert: HoldfastNotQuorate
        expr: (max(holdfast_quorate) == 0) or absent(holdfast_quorate)
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: No node sees a majority. Nothing is started or moved.
          action: "Bring nodes back. See: holdfast status, holdfast doctor"
      - alert: HoldfastNobodyDecides
        expr: sum(holdfast_decision_maker) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The decision maker is at work on no node. A failure now would not be answered.
          action: "Look for QUORUM SERVICE STOPPED in logs/node.log"
      - alert: HoldfastFrozen
        expr: max(holdfast_frozen and on (instance) (holdfast_quorate == 1)) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The log is in doubt and nothing is started.
          action: It thaws by itself once every voter is known again. Bring nodes back.

  - name: holdfast-nodes
    rules:
      - alert: HoldfastNodeSilent
        expr: up{job="holdfast"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer to Prometheus."
          action: Look at the host.
      - alert: HoldfastNodeSuspect
        expr: holdfast:node_state:max{state="suspect"} == 1 unless on (node) (holdfast:node_on_promises:max == 1)
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is silent on a moving log and not fenced yet."
          action: "Look at the host; if it has no power: holdfast fence confirm {{ $labels.node }}"
      # By its own word if the log stands still, by that of the others if its services are away.
      - alert: HoldfastOnPromises
        expr: max by (node) (holdfast_on_promises) == 1 or holdfast:node_on_promises:max == 1
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The log takes no heartbeats of node {{ $labels.node }}. Its guests run on promises, and nothing restarts them."
          action: "Leave the hosts on. holdfast status says why, and whether the node will be fenced."
      - alert: HoldfastNodeSilentAgainAndAgain
        expr: max by (node) (increase(holdfast_suspect_total[15m])) >= 3
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} was silent {{ $value | humanize }} times in 15 minutes."
          action: Its services may keep crashing. See logs/node.log there.
      - alert: HoldfastNoPromises
        expr: holdfast_promised == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} gets no promises. Its guests end if the log stalls or its services restart."
          action: "holdfast status says why: UDP port 19088 is closed, or the upgrade is not finished."
      - alert: HoldfastPathLost
        expr: holdfast_paths_lost > 0 and on (peer) label_replace(holdfast:node_state:max{state="live"} == 1, "peer", "$1", "node", "(.*)")
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The guard of node {{ $labels.node }} has lost a network path to {{ $labels.peer }}."
          action: "holdfast status names the address. Check cable and switch."
      - alert: HoldfastNodeFenced
        expr: holdfast:node_state:max{state="fenced"} == 1
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} is fenced. Its guests run elsewhere, and one more failure may stop them."
          action: "holdfast why {{ $labels.node }}; repair it and start it again"
      - alert: HoldfastNoUsableFenceLevel
        expr: holdfast:fence_level_ok:max == 0 and on (node) (holdfast:node_state:max{state="live"} == 1)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} has no usable fence level. Only its silence would fence it."
          action: "holdfast fence check {{ $labels.node }}"
      - alert: HoldfastNodeLapsesAgainAndAgain
        expr: max by (node) (increase(holdfast_lapse_total[15m])) >= 2
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} lost its lease {{ $value | humanize }} times in 15 minutes."
          action: A slow disk or network. Consider the profile careful.
      - alert: HoldfastNoLease
        expr: holdfast_lease_margin_seconds == 0 unless on (instance) (holdfast_guard_margin_seconds > 0)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Node {{ $labels.node }} holds no lease and runs nothing."
          action: "What its /ready says, and logs/node.log"
      # With promises the lease by the log may run out: with profile rapid it does at each failover of Kafka.
      - alert: HoldfastLeaseMarginLow
        expr: min_over_time(holdfast_lease_margin_seconds[5m]) < 3 and holdfast_lease_margin_seconds > 0 unless on (instance) (holdfast_promised == 1)
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The lease of node {{ $labels.node }} came within 3 s of its end, or ended, in the last 5 minutes."
          action: The log was slow to acknowledge. Look at disks and network.
      - alert: HoldfastGuardNotFed
        expr: holdfast_guard_margin_seconds == 0 and holdfast_lease_margin_seconds > 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "The guard of node {{ $labels.node }} is not armed though it holds its lease. It takes no guests."
          action: "logs/guard.log"
      - alert: HoldfastSlowAcknowledgements
        expr: histogram_quantile(0.99, sum by (node, le) (rate(holdfast_heartbeat_ack_seconds_bucket[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "One in a hundred beats of node {{ $labels.node }} waits more than 1 s for its acknowledgement."
          action: "Disks and network; holdfast doctor measures both."
      - alert: HoldfastBehindTheLog
        expr: holdfast_log_lag_records > 100
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Node {{ $labels.node }} is {{ $value }} records behind the log."
          action: Look at the load of the host.
      - alert: HoldfastPoolNotOnline
        expr: holdfast_pool_state{state!="online"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk or pool {{ $labels.pool }} of node {{ $labels.node }} is {{ $labels.state }}."
          action: "On that node, run dmesg, or zpool status for ZFS."
      - alert: HoldfastPoolFills
        expr: holdfast_pool_used_bytes / holdfast_pool_size_bytes > 0.8
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk or pool {{ $labels.pool }} of node {{ $labels.node }} is {{ $value | humanizePercentage }} full."
          action: Make room. holdfast status says what takes it.
      # A broker whose disk is full stops. In a new cluster the log grows until its oldest records are deleted.
      - alert: HoldfastLogDiskFills
        expr: predict_linear(holdfast_log_disk_free_bytes[1d], 14 * 24 * 3600) < 0 or holdfast_log_disk_free_bytes / holdfast_log_disk_size_bytes < 0.1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The disk of the log on node {{ $labels.node }} is nearly full, or will be within two weeks."
          action: "holdfast doctor says what the log will take; make room or give it a larger disk"
      - alert: HoldfastCertificateExpires
        expr: min by (node, service) (holdfast_certificate_valid_seconds) < 30 * 24 * 3600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.service }} on node {{ $labels.node }} is valid for {{ $value | humanizeDuration }}."
          action: "holdfast security renew {{ $labels.node }}"

  - name: holdfast-guests
    rules:
      - alert: HoldfastGuestAway
        expr: holdfast:guest_wanted:max == 1 and on (guest) holdfast:guest_answering:max == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Guest {{ $labels.guest }} should run and does not answer."
          action: "holdfast why {{ $labels.guest }}"
      - alert: HoldfastGuestInError
        expr: holdfast:guest_phase:max{phase="errored"} == 1
        labels: {severity: critical}
        annotations:
          summary: "Guest {{ $labels.guest }} was given up."
          action: "Look into its log, then: holdfast guest clear {{ $labels.guest }}"
      - alert: HoldfastGuestUnprotected
        expr: max by (guest) (holdfast_guest_unprotected and on (instance) (holdfast_quorate == 1)) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "No other node could start guest {{ $labels.guest }} if its node fails."
          action: "holdfast status names what each node lacks."
      - alert: HoldfastMirrorMissing
        expr: max by (guest) (holdfast_guest_mirror_missing and on (instance) (holdfast_quorate == 1)) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Guest {{ $labels.guest }} has no mirror in sync, so only one node has its newest data."
          action: "holdfast status says why."
      - alert: HoldfastDisarmed
        expr: max(holdfast_disarmed) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The cluster is disarmed: no guest fails over."
          action: "Run holdfast arm when the work is done."
      - alert: HoldfastFailedOver
        expr: max by (guest) (increase(holdfast_failover_duration_seconds_count[10m])) > 0
        labels: {severity: info}
        annotations:
          summary: "Guest {{ $labels.guest }} was recovered from a node that was fenced."
          action: "holdfast receipt {{ $labels.guest }}"
      - alert: HoldfastFailoverSlow
        expr: max by (guest) (increase(holdfast_failover_duration_seconds_count[1h])) - max by (guest) (increase(holdfast_failover_duration_seconds_bucket{le="30.0"}[1h])) > 0
        labels: {severity: warning}
        annotations:
          summary: "A failover of guest {{ $labels.guest }} took longer than 30 s."
          action: "holdfast receipt {{ $labels.guest }} says which phase took so long"

  # 15 minutes suit guests that are copied every few minutes or more often: set it to what you promised.
  - name: holdfast-replication
    rules:
      - alert: HoldfastWouldLoseTooMuch
        expr: holdfast_replication_rpo_seconds > 900
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "If node {{ $labels.node }} were lost now, guest {{ $labels.guest }} would lose {{ $value | humanizeDuration }}."
          action: "holdfast replicas {{ $labels.guest }}"
      - alert: HoldfastCopyOld
        expr: holdfast_replication_age_seconds > 900
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The copy of guest {{ $labels.guest }} on {{ $labels.target }} is {{ $value | humanizeDuration }} old."
          action: "holdfast replicas {{ $labels.guest }}"
      - alert: HoldfastReplicationFails
        expr: holdfast_replication_consecutive_failures >= 3
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "Guest {{ $labels.guest }} was not replicated to {{ $labels.target }}, {{ $value }} times in a row."
          action: "holdfast replicas {{ $labels.guest }} says why"
      - alert: HoldfastReplicationPaused
        expr: max by (guest) (holdfast_replication_paused) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The replication of guest {{ $labels.guest }} has been paused for an hour."
          action: "holdfast replicate resume {{ $labels.guest }}"

  - name: holdfast-backups
    rules:
      - alert: HoldfastBackupLate
        expr: max by (guest, target) (holdfast_backup_late and on (instance) (holdfast_quorate == 1)) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No backup of guest {{ $labels.guest }} was made for twice its interval."
          action: "holdfast backup now {{ $labels.guest }} says why"
      - alert: HoldfastBackupFails
        expr: max by (guest, target) (holdfast_backup_failed and on (instance) (holdfast_quorate == 1)) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "The last backup of guest {{ $labels.guest }} to {{ $labels.target }} failed."
          action: "holdfast status says why"
      - alert: HoldfastBackupProofFailed
        expr: max by (guest, target) (holdfast_backup_proof_failed and on (instance) (holdfast_quorate == 1)) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A backup of guest {{ $labels.guest }} failed its proof."
          action: "holdfast backup proofs {{ $labels.guest }}"
      - alert: HoldfastBackupTargetAllowsDeletion
        expr: max by (target) (holdfast_backup_target_allows_deletion and on (instance) (holdfast_quorate == 1)) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A node can delete the backups at {{ $labels.target }}."
          action: "Run its server with --append-only, then: holdfast backup target check {{ $labels.target }}"
      - alert: HoldfastBackupNotProven
        expr: max by (guest) (holdfast_backup_proof_age_seconds / holdfast_backup_proof_interval_seconds and on (instance) (holdfast_quorate == 1)) > 2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No backup of guest {{ $labels.guest }} was proven for twice its interval."
          action: "holdfast backup prove {{ $labels.guest }} says why"
      # The first proof follows the first backup.
      - alert: HoldfastBackupNeverProven
        expr: max by (guest) ((holdfast_backup_proof_interval_seconds and holdfast_backup_age_seconds unless holdfast_backup_proof_age_seconds) and on (instance) (holdfast_quorate == 1))
        for: 1d
        labels: {severity: warning}
        annotations:
          summary: "Guest {{ $labels.guest }} has backups, and none was ever proven."
          action: "holdfast backup prove {{ $labels.guest }} says why"
      # A first backup adds everything, so the least that a backup added within a week is taken.
      - alert: HoldfastBackupTargetFills
        expr: min by (target) (holdfast_backup_target_free_bytes and on (instance) (holdfast_quorate == 1)) < 14 * sum by (target) (max by (guest, target) (min_over_time(holdfast_backup_added_bytes[7d])))
        for: 2d
        labels: {severity: warning}
        annotations:
          summary: "The target {{ $labels.target }} has room for fewer than 14 more backups of each guest."
          action: "Run holdfast backup thin at the target, or give it a larger disk"
