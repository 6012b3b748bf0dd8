# Prometheus rules: what somebody must be woken for. Scrape all nodes of one
# cluster under one job, as docs/operate/monitoring.md shows. docs/reference/alarms.md has the procedures.
groups:
  - name: coffer
    rules:
      # The series of a node that is down go stale, so these two rules look for what is missing.
      # They know the job coffer from the start, and any other for a day after its last scrape.
      - alert: CofferAllDown
        expr: count by (job) (up{job="coffer"} or max_over_time(coffer_raft_state[1d])) unless on (job) coffer_raft_state
        for: 1m
        labels:
          severity: page
        annotations:
          summary: No node of {{ $labels.job }} can be scraped. All payments may have stopped.
          action: Look at the targets in Prometheus, then at the nodes. docs/operate/recovery.md explains the exit code of a node that has stopped.
      - alert: CofferNotScraped
        expr: absent(up{job="coffer"}) and on () absent_over_time(coffer_raft_state[1d])
        for: 2m
        labels:
          severity: page
        annotations:
          summary: Prometheus scrapes no node of Coffer, so no other rule can fire.
          action: Add the nodes to the job coffer as docs/operate/monitoring.md shows.
      - alert: CofferNodeDown
        expr: up == 0 and on (job) coffer_raft_state
        for: 1m
        labels:
          severity: page
        annotations:
          summary: The node {{ $labels.instance }} of {{ $labels.job }} cannot be scraped.
          action: Run coffer cluster status on another node. Start this one again, or mend the way to its --metrics-addr.
      - alert: CofferVoterDown
        expr: min by (job, peer) (coffer_raft_voter_reachable) == 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: The voter {{ $labels.peer }} does not answer the leader of {{ $labels.job }}. The next failure may stop all writes.
          action: Run coffer cluster status on the leader. Start the voter again, mend the network to its cluster port, or replace it as docs/operate/cluster.md says.
      - alert: CofferNodeBehind
        expr: max by (job, peer) (coffer_raft_peer_lag_entries) > 1000
        for: 15m
        labels:
          severity: page
        annotations:
          summary: The node {{ $labels.peer }} of {{ $labels.job }} answers, but stays more than 1,000 entries behind.
          action: Look at its log and its disk. A node that has just joined may still be receiving the state.
      - alert: CofferNoSpace
        expr: max by (job) (coffer_alarm{type="no_space"}) > 0
        labels:
          severity: page
        annotations:
          summary: The disk of a voter of {{ $labels.job }} is nearly full. Business writes are refused.
          action: Run coffer alarm list, and free space on the node that it names.
      - alert: CofferDiskLow
        expr: coffer_disk_free_bytes < 2^30 or coffer_disk_free_bytes < 8 * coffer_disk_reserve_bytes
        for: 1m
        labels:
          severity: page
        annotations:
          summary: The disk of {{ $labels.instance }} has only {{ $value | humanize1024 }}B left.
          action: Free space or enlarge the disk. Business writes stop at four times --disk-reserve.
      - alert: CofferDiskFilling
        expr: predict_linear(coffer_disk_free_bytes[6h], 86400) < 0
        for: 1h
        labels:
          severity: page
        annotations:
          summary: At the rate of the last 6 hours, the disk of {{ $labels.instance }} is full within a day.
          action: See what writes to it. Enlarge it, or move old history out as docs/operate/archive.md says.
      - alert: CofferNoLeader
        expr: sum by (job) (coffer_raft_state == bool 2) == 0
        for: 10s
        labels:
          severity: page
        annotations:
          summary: No node of {{ $labels.job }} leads. Writes wait.
          action: Run coffer cluster status on each node. Bring a majority of the voters back and look at the network between them. Never recover while they may come back.
      - alert: CofferLeaderChanges
        expr: max by (job) (increase(coffer_raft_leader_changes_total[10m])) > 3
        labels:
          severity: page
        annotations:
          summary: The leader of {{ $labels.job }} has changed more than 3 times in 10 minutes.
          action: Look at the network between the nodes and at the times of calls on raft.db. Transfer the leadership away from a slow node.
      - alert: CofferTaskFailing
        expr: sum by (job, task) (increase(coffer_task_failures_total[10m])) > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: The task {{ $labels.task }} of the leader of {{ $labels.job }} keeps failing. Its work waits.
          action: Search the leader's log for "leader task failed" and mend the cause. The task tries again within 5 minutes.
      # A refused mail waits up to an hour for its next attempt, so the range is longer than that.
      - alert: CofferMailRefused
        expr: sum by (job, code) (increase(coffer_mail_refusals_total{kind=~"refused|deferred"}[70m])) > 0 and on (job) min by (job) (coffer_mails_waiting) > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: The mail server keeps answering {{ $labels.code }} to {{ $labels.job }}. Those mails wait, for three days at most.
          action: Look the code up in the mail server's log. Let the nodes relay and send as SMTP_FROM, or mend the login. See docs/operate/mail.md.
      - alert: CofferLogStoreSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(coffer_log_store_seconds_bucket{call="store"}[5m]))) > 0.1
        for: 5m
        labels:
          severity: page
        annotations:
          summary: One append of a hundred to raft.db on {{ $labels.instance }} takes more than 100 ms.
          action: Look at the disk of this node and at what else writes to it. If it leads, transfer the leadership.
      - alert: CofferLogTooShort
        expr: min by (job) (coffer_raft_oldest_log_age_seconds and on (job, instance) coffer_raft_state == 2) < 2 * max by (job) (coffer_raft_restore_seconds)
        for: 1m
        labels:
          severity: page
        annotations:
          summary: The log of {{ $labels.job }} reaches back less than twice the time that a follower needs for the whole state.
          action: A follower that needs the state may never catch up. Slow the writes down, or give the leader a larger --log-budget.
      - alert: CofferDiverged
        expr: max by (job) (coffer_alarm{type="diverged"}) > 0 or sum by (job) (coffer_digest_checks_total{result="different"}) > 0
        labels:
          severity: page
        annotations:
          summary: Two nodes of {{ $labels.job }} have computed different states.
          action: If coffer alarm list shows diverged, writes are refused. Bring a missing voter back. Otherwise keep all directories, run coffer cluster status and see whose digest is alone, remove that node, join a new one, then coffer alarm disarm diverged NODE.
      - alert: CofferRolledBack
        expr: max by (job) (coffer_alarm{type="rolled_back"}) > 0
        labels:
          severity: page
        annotations:
          summary: The files of a node of {{ $labels.job }} are older than what it reported before. It loses its vote.
          action: Run coffer alarm list, and replace the node that it names with coffer cluster add --replaces. Then disarm the alarm.
      - alert: CofferClockSkew
        expr: max by (job) (coffer_alarm{type="clock_skew"}) > 0
        labels:
          severity: page
        annotations:
          summary: The clock of a node of {{ $labels.job }} is half a second off. That node is not ready.
          action: Run coffer alarm list, and correct the clock of the node that it names.
      - alert: CofferActsAlone
        expr: max by (job) (coffer_alarm{type="acts_alone"}) > 0
        labels:
          severity: page
        annotations:
          summary: An operator of {{ $labels.job }} is bypassing dual control, or the cluster was recovered or restored.
          action: Run coffer approval list and ask the operator at once, who may act alone an hour after the alarm. See docs/operate/dual-control.md.
      - alert: CofferGuardOff
        expr: max by (job) (coffer_alarm{type="guard_off"}) > 0
        labels:
          severity: page
        annotations:
          summary: A protective setting of {{ $labels.job }} is off in production. Payments go on.
          action: Run coffer alarm list. Prepare what docs/reference/alarms.md says, then run the coffer settings set that the alarm names.
      - alert: CofferOverdrawn
        expr: max by (job) (coffer_alarm{type="overdrawn"}) > 0
        labels:
          severity: page
        annotations:
          summary: An account of a VaultsPay app on {{ $labels.job }} owes more than its credit limit. Payments go on.
          action: Run coffer alarm list, have the app fund its negative accounts, then run coffer alarm disarm overdrawn APP.
      - alert: CofferNoRate
        expr: max by (job) (coffer_alarm{type="no_rate"}) > 0
        labels:
          severity: page
        annotations:
          summary: A currency in use on {{ $labels.job }} has no rate, so its limits are wrong.
          action: Run coffer alarm list, and add the rate to the setting that it names.
      - alert: CofferWrongKeyDepth
        expr: max by (job) (coffer_alarm{type="wrong_key_depth"}) > 0
        labels:
          severity: page
        annotations:
          summary: An extended public key of {{ $labels.job }} is not that of an account. Wallets may not find the coins at its addresses.
          action: Run coffer alarm list, and set the account's key as docs/api/virtuoz-custody.md says.
      - alert: CofferExportsPaused
        expr: max by (job) (coffer_alarm{type="exports_paused"}) > 0
        labels:
          severity: page
        annotations:
          summary: After a restore or a recovery, {{ $labels.job }} sends no payouts to a bank.
          action: Resume the exports with the files that you have sent, as docs/operate/bank-payouts-restored.md says.
      - alert: CofferSafeguarding
        expr: max by (job) (coffer_alarm{type="safeguarding"}) > 0
        labels:
          severity: page
        annotations:
          summary: A bank holds less than {{ $labels.job }} owes, or the books do not explain its balance. Payments go on.
          action: Run coffer alarm list, then the coffer books safeguarding that it names. Look for a debit that waits, a charge that your own money does not cover, a missing statement or a line that was closed without a posting.
      - alert: CofferPayoutUnclear
        expr: max by (job, type) (coffer_alarm{type=~"payout_in_doubt|payout_paid_twice|payout_accepted_late|ach_return_unclear|payout_overdue|payout_restored"}) > 0
        labels:
          severity: page
        annotations:
          summary: A bank may pay a payout of {{ $labels.job }} twice, or not at all ({{ $labels.type }}). Payments go on.
          action: Run coffer alarm list, ask the bank about the payout that it names, and follow docs/treasury/payouts.md.
      - alert: CofferRecallWaits
        expr: max by (job) (coffer_alarm{type="recall_waits"}) > 0
        labels:
          severity: page
        annotations:
          summary: A bank has taken a credit of {{ $labels.job }} back, and nobody has booked that. Other payments go on.
          action: Run coffer alarm list, and clear the line that it names as docs/treasury/unmatched-lines.md says.
      - alert: CofferStatementOverdue
        expr: max by (job) (coffer_alarm{type="statement_overdue"}) > 0
        labels:
          severity: page
        annotations:
          summary: No balance of the bank confirms what {{ $labels.job }} has imported. Payments go on.
          action: Run coffer alarm list, and import a statement with a closing balance for the account that it names.
      - alert: CofferBankLink
        expr: max by (job, type) (coffer_alarm{type=~"bank_link|bank_silent|bank_file"}) > 0
        labels:
          severity: page
        annotations:
          summary: Files between {{ $labels.job }} and a bank need a person ({{ $labels.type }}).
          action: Run coffer alarm list, then the coffer payment link status that it names, and follow docs/operate/bank-link.md.
      - alert: CofferScreeningStale
        expr: max by (job, type) (coffer_alarm{type=~"list_stale|screening_behind"}) > 0
        labels:
          severity: page
        annotations:
          summary: A sanctions list of {{ $labels.job }} is old, or its screening is late ({{ $labels.type }}).
          action: Run coffer alarm list and coffer screening status, and follow docs/compliance/screening.md.
      - alert: CofferScreeningWaiting
        expr: max by (job) (coffer_alarm{type="screening_waiting"}) > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: A case or a report of screening has waited at {{ $labels.job }} for 15 minutes. Route this alert to the officers.
          action: Tell the screening officers. See docs/compliance/cases.md.
      - alert: CofferSettingsDisagree
        expr: max by (job) (coffer_alarm{type="settings_disagree"}) > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: The nodes of {{ $labels.job }} are configured with different values of a setting, so a restart changes it. Payments go on.
          action: Run coffer alarm list, give the nodes that it names the same value, and restart the one that you have changed.
      - alert: CofferLineWithdrawn
        expr: max by (job) (coffer_alarm{type="line_withdrawn"}) > 0
        labels:
          severity: page
        annotations:
          summary: A bank has withdrawn an entry that {{ $labels.job }} has imported as booked. Payments go on.
          action: Run coffer alarm list, check the entry at the bank, and clear the line that the alarm names as docs/treasury/unmatched-lines.md says.
      - alert: CofferPayoutsLeftOut
        expr: max by (job) (coffer_alarm{type="payouts_left_out"}) > 0
        labels:
          severity: page
        annotations:
          summary: An export of {{ $labels.job }} has left out approved payouts that a bank would refuse. Their money is held.
          action: Run coffer alarm list, then the coffer payment left-out that it names. Remove the cause and export again, or run coffer payment fail ID.
      - alert: CofferRiskModelDeclines
        expr: max by (job) (coffer_alarm{type="risk_model_declines"}) > 0
        labels:
          severity: page
        annotations:
          summary: A risk model of {{ $labels.job }} declines far more card charges than it did in training.
          action: Run coffer risk status. Unless it is a wave of fraud, run coffer risk remove, and train on other days.
      - alert: CofferArchiveUnreadable
        expr: max by (job) (coffer_alarm{type="archive_unreadable"}) > 0 or max by (job) (coffer_archive_unreadable_files) > 0
        labels:
          severity: page
        annotations:
          summary: A node of {{ $labels.job }} cannot read a file of the archive. Requests for that history fail, and payments go on.
          action: Run coffer archive list on each node. Mount the disk, or copy the file back from another copy, see docs/operate/archive.md.
      - alert: CofferOffsiteBehind
        expr: max by (job) (coffer_alarm{type="offsite_behind"}) > 0 or max by (job) (min_over_time(coffer_offsite_lag_seconds[5m])) > 2
        labels:
          severity: page
        annotations:
          summary: The offsite store of {{ $labels.job }} lacks acknowledged writes, which the loss of the site would cost.
          action: Run coffer alarm list, which says why. See docs/operate/losing-a-site.md.
      - alert: CofferOffsiteDamaged
        expr: max by (job) (coffer_alarm{type="offsite_damaged"}) > 0
        labels:
          severity: page
        annotations:
          summary: An object of the offsite store of {{ $labels.job }} is missing or damaged.
          action: Run coffer alarm list and coffer backup verify with the store's URL, and disarm the alarm. See docs/operate/losing-a-site.md.
      - alert: CofferOffsiteUnproven
        expr: time() - max by (job) (coffer_offsite_proven_timestamp_seconds) > 26 * 3600
        for: 1h
        labels:
          severity: page
        annotations:
          summary: No restore from the offsite store of {{ $labels.job }} has been proven for more than a day.
          action: The leader's log says why. It needs twice the size of state.db free. See docs/operate/losing-a-site.md.
      - alert: CofferSuperseded
        expr: max by (job) (coffer_alarm{type="superseded"}) > 0
        labels:
          severity: page
        annotations:
          summary: Another site has taken over from {{ $labels.job }}, which takes no writes any more.
          action: Send clients to the new site, and stop these nodes. See docs/operate/losing-a-site.md.
      - alert: CofferHistoryLost
        expr: max by (job) (coffer_alarm{type="history_lost"}) > 0
        labels:
          severity: page
        annotations:
          summary: Nodes of {{ $labels.job }} were rolled back, and it takes no writes until you choose a history.
          action: Run coffer status, and then coffer recover with --use-newest or --accept-loss. See docs/operate/rollback.md.
      - alert: CofferBackupOld
        expr: time() - max by (job) (max_over_time(coffer_backup_last_success_timestamp_seconds[26h])) > 26 * 3600
        for: 10m
        labels:
          severity: page
        annotations:
          summary: No node of {{ $labels.job }} has made a backup for 26 hours.
          action: Run coffer backup create and coffer backup verify, then see that a node has --backup-dir and a leader.
      - alert: CofferBackupFailing
        expr: coffer_backup_failing > 0
        labels:
          severity: page
        annotations:
          summary: The scheduled backup of {{ $labels.instance }} has failed.
          action: Its log says why. Make room or mend the directory, and it tries again within an hour. If verification has failed, stop the node and run coffer verify.
      - alert: CofferConservationError
        expr: max by (job) (coffer_conservation_error) > 0
        labels:
          severity: page
        annotations:
          summary: Debits and credits of {{ $labels.job }} differ.
          action: Stop the payments in front of it and keep all directories. Run coffer verify on a copy of each state.
      - alert: CofferChainBroken
        expr: max by (job) (coffer_chain_broken) > 0
        labels:
          severity: page
        annotations:
          summary: A scan has found the hash chain of {{ $labels.job }} broken.
          action: Keep all directories. Run coffer verify on a copy of each state, and replace the node whose copy is damaged.
      - alert: CofferReconciliationFails
        expr: max by (job) (coffer_reconciliation_faults) > 0
        labels:
          severity: page
        annotations:
          summary: AEVION's books on {{ $labels.job }} drift, or a wallet is below zero. Payments go on.
          action: GET /api/qpaynet/admin/reconcile shows which check fails.
      - alert: CofferWebhooksRefused
        expr: max by (job, tenant) (delta(coffer_webhooks_refused[15m])) > 0
        labels:
          severity: page
        annotations:
          summary: A subscriber of {{ $labels.tenant }} on {{ $labels.job }} misses webhooks, because 10,000 wait for it.
          action: Have the subscriber mend its endpoint, and tell it that it has missed events. The leader's log says why a webhook was not taken.
      - alert: CofferHistoryUnsigned
        expr: min by (job) (coffer_checkpoint_lag_seconds) > 60 or min by (job) (coffer_checkpoint_can_sign) == 0
        for: 5m
        labels:
          severity: page
        annotations:
          summary: New entries of {{ $labels.job }} get no checkpoint, or one of its nodes could not sign them.
          action: After a restore run coffer audit begin-origin. Else give every node the keys in force, see docs/operate/checkpoints.md.
      - alert: CofferWitnessBehind
        expr: min by (job, witness) (coffer_witness_lag_seconds{via="http"}) > 3600
        for: 5m
        labels:
          severity: page
        annotations:
          summary: The witness {{ $labels.witness }} is an hour behind {{ $labels.job }}. Payments go on.
          action: The leader's log says whether it is away or refuses. Follow the table in docs/audit/witness.md.
      - alert: CofferStripeRefused
        expr: max by (job, use) (coffer_stripe_refused) > 0
        labels:
          severity: page
        annotations:
          summary: Stripe refuses the key of {{ $labels.job }} for {{ $labels.use }}, or is in test mode. Top-ups fail, or refunds and reconciliation wait.
          action: The log says which. Give every node a live key with the permissions in docs/operate/stripe.md, and restart it.
      - alert: CofferStripeUnreconciled
        expr: time() - max by (job) (coffer_stripe_reconciled_timestamp_seconds > 0) > 6 * 3600
        labels:
          severity: page
        annotations:
          summary: The balance transactions of Stripe have not been read by {{ $labels.job }} for 6 hours. Missed events go unnoticed.
          action: The leader's log says why the task stripe fails. It goes on by itself where it has stopped.
      - alert: CofferCertificateEnds
        expr: min by (job, instance, role) (coffer_cert_expiry_seconds) < 7 * 86400
        labels:
          severity: page
        annotations:
          summary: A certificate of {{ $labels.instance }} ({{ $labels.role }}) ends within 7 days. Its peers or its clients will refuse this node then.
          action: For the cluster port run coffer cert renew. For the public API replace the files of --tls-cert and --tls-key. The node needs no restart.
      - alert: CofferExpiring
        expr: max by (job) (coffer_alarm{type="expiring"}) > 0
        labels:
          severity: page
        annotations:
          summary: A certificate, an OpenPGP key or the key service's token of {{ $labels.job }} expires soon, or has expired.
          action: Run coffer alarm list, and renew what it names as docs/operate/certificates.md says.
      - alert: CofferRestartBlocked
        expr: max by (job) (coffer_alarm{type="restart_blocked"}) > 0
        labels:
          severity: page
        annotations:
          summary: The key service no longer unwraps the secrets of a node of {{ $labels.job }}, so that node could not start again.
          action: Do not restart it. Run coffer alarm list, and repair the key service or its token as docs/operate/keys.md says.
      - alert: CofferNotSigning
        expr: max by (job) (coffer_alarm{type="not_signing"}) > 0
        labels:
          severity: page
        annotations:
          summary: A node of {{ $labels.job }} cannot sign checkpoints, so payments get no receipts while it leads.
          action: Run coffer alarm list, and remove the cause as docs/operate/checkpoints.md says.
      - alert: CofferRepaired
        expr: max by (job) (coffer_alarm{type="repaired"}) > 0
        labels:
          severity: page
        annotations:
          summary: A node of {{ $labels.job }} has repaired its damaged files.
          action: Run coffer alarm list, and check the disk of that node.
      - alert: CofferUnrecovered
        expr: max by (job) (coffer_alarm{type="unrecovered"}) > 0
        labels:
          severity: page
        annotations:
          summary: The offsite store of {{ $labels.job }} has writes that a recovery has left out.
          action: Run coffer alarm list, and compare the books as docs/operate/recovery.md says.
      - alert: CofferWebhookLost
        expr: max by (job) (coffer_alarm{type="webhook_lost"}) > 0
        labels:
          severity: page
        annotations:
          summary: A subscriber of {{ $labels.job }} has missed a webhook.
          action: Run coffer alarm list, and tell the subscriber.
      - alert: CofferWebhookFailing
        expr: max by (job) (coffer_alarm{type="webhook_failing"}) > 0
        labels:
          severity: page
        annotations:
          summary: A ledger's webhook on {{ $labels.job }} keeps failing.
          action: Run coffer alarm list, and have the builder mend the receiver.
      - alert: CofferVoterMissing
        expr: max by (job) (coffer_alarm{type="voter_missing"}) > 0
        for: 5m
        labels:
          severity: page
        annotations:
          summary: A node that the setup of {{ $labels.job }} has named has no vote, so one machine alone keeps the data.
          action: Run coffer status, and start the missing nodes as docs/operate/setup.md says.
      - alert: CofferHotWalletStopped
        expr: max by (job, code) (coffer_hotwallet_problems{code=~"KEYS_MISSING|FOREIGN_TRANSACTION|CHAIN_CHANGED|RESTORED|HISTORY_MISSING|BROADCAST_REFUSED"}) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: A hot wallet of {{ $labels.job }} pays nothing because of {{ $labels.code }}.
          action: The leader's log names the customer. Follow the table of problems in docs/api/mypayverse.md.
