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
          summary: Prometheus cannot scrape any node of {{ $labels.job }}. All payments may have stopped.
          action: Check the targets in Prometheus, then check that the nodes are running. If a node has stopped, look up its exit code in docs/operate/troubleshooting.md.
      - alert: CofferNotScraped
        expr: absent(up{job="coffer"}) and on () absent_over_time(coffer_raft_state[1d])
        for: 2m
        labels:
          severity: page
        annotations:
          summary: Prometheus is not scraping any Coffer node, so no other Coffer alert can fire.
          action: Add the nodes to the Prometheus job named coffer. See docs/operate/monitoring.md.
      - alert: CofferNodeDown
        expr: up == 0 and on (job) coffer_raft_state
        for: 1m
        labels:
          severity: page
        annotations:
          summary: Prometheus cannot scrape node {{ $labels.instance }} of {{ $labels.job }}.
          action: Run coffer cluster status on another node. If this node has stopped, start it again. Otherwise fix the network connection from Prometheus to its --metrics-addr.
      - alert: CofferVoterDown
        expr: min by (job, peer) (coffer_raft_voter_reachable) == 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: Voting node {{ $labels.peer }} does not respond to the leader of {{ $labels.job }}. If another node fails, all writes may stop.
          action: Run coffer cluster status on the leader. Start the voting node again, fix the network connection to its cluster port, or replace the node. See docs/operate/high-availability.md.
      - alert: CofferNodeBehind
        expr: max by (job, peer) (coffer_raft_peer_lag_entries) > 1000
        for: 15m
        labels:
          severity: page
        annotations:
          summary: Node {{ $labels.peer }} of {{ $labels.job }} responds, but stays more than 1,000 log entries behind the leader.
          action: Check the log and the disk of that node. A node that has just joined may still be receiving its copy of the data.
      - alert: CofferNoSpace
        expr: max by (job) (coffer_alarm{type="no_space"}) > 0
        labels:
          severity: page
        annotations:
          summary: A voting node of {{ $labels.job }} is nearly out of disk space. Writes fail unless a majority of the voting nodes has enough space.
          action: To see which node it is, run coffer alarm list. Free some disk space on that node.
      - alert: CofferDiskLow
        expr: coffer_disk_free_bytes < 2^30 or coffer_disk_free_bytes < 8 * coffer_disk_reserve_bytes
        for: 1m
        labels:
          severity: page
        annotations:
          summary: The disk of node {{ $labels.instance }} has only {{ $value | humanize1024 }}B of free space left.
          action: Free some disk space, or enlarge the disk. Writes fail unless a majority of the voting nodes has at least four times --disk-reserve free.
      - alert: CofferDiskFilling
        expr: predict_linear(coffer_disk_free_bytes[6h], 86400) < 0
        for: 1h
        labels:
          severity: page
        annotations:
          summary: At the rate of the last 6 hours, the disk of node {{ $labels.instance }} will be full within a day.
          action: Find out what is filling the disk. Enlarge the disk, or move old history to the archive. See docs/operate/retention.md#archive-old-history.
      - alert: CofferNoLeader
        expr: sum by (job) (coffer_raft_state == bool 2) == 0
        for: 10s
        labels:
          severity: page
        annotations:
          summary: The cluster {{ $labels.job }} has no leader node, so it cannot process writes.
          action: Run coffer cluster status on each node. Get a majority of the voting nodes running again, and check the network between them. Never run coffer recover while the missing nodes may still come back.
      - alert: CofferLeaderChanges
        expr: max by (job) (increase(coffer_raft_leader_changes_total[10m])) > 3
        labels:
          severity: page
        annotations:
          summary: The leader of {{ $labels.job }} has changed more than 3 times in 10 minutes.
          action: Check the network between the nodes, and their disk latency in the metric coffer_log_store_seconds. If the leader is slow, move the leadership to another node with coffer cluster transfer.
      - alert: CofferTaskFailing
        expr: sum by (job, task) (increase(coffer_task_failures_total[10m])) > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: The background task {{ $labels.task }} keeps failing on the leader of {{ $labels.job }}, so its work is delayed.
          action: Search the leader's log for "leader task failed", and fix the cause. Coffer retries the task within 5 minutes.
      # A refused mail waits up to an hour for its next attempt, so the range is longer than that.
      - alert: CofferMailRefused
        expr: sum by (job, code) (increase(coffer_mail_refusals_total{kind=~"refused|deferred"}[70m])) > 0 and on (job) min by (job) (coffer_mails_waiting) > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: The mail server keeps refusing mails from {{ $labels.job }} with code {{ $labels.code }}. The mails stay queued for up to three days.
          action: Look up the code in the mail server's log. Allow the nodes to relay mail and to send from the address in SMTP_FROM, or fix the SMTP login. See docs/operate/configuration.md#mail.
      - alert: CofferLogStoreSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(coffer_log_store_seconds_bucket{call="store"}[5m]))) > 0.1
        for: 5m
        labels:
          severity: page
        annotations:
          summary: On node {{ $labels.instance }}, more than 1% of the writes to the Raft log (raft.db) take longer than 100 ms.
          action: Check the disk of this node, and what else writes to that disk. If the node is the leader, move the leadership to another node with coffer cluster transfer.
      - alert: CofferLogTooShort
        expr: min by (job) (coffer_raft_oldest_log_age_seconds and on (job, instance) coffer_raft_state == 2) < 2 * max by (job) (coffer_raft_restore_seconds)
        for: 1m
        labels:
          severity: page
        annotations:
          summary: The Raft log of {{ $labels.job }} covers less than twice the time that a node needs to load a full copy of the data. A node that needs such a copy may never catch up.
          action: Give the leader a larger --log-budget, or reduce the rate of writes.
      - alert: CofferDiverged
        expr: max by (job) (coffer_alarm{type="diverged"}) > 0 or sum by (job) (coffer_digest_checks_total{result="different"}) > 0
        labels:
          severity: page
        annotations:
          summary: Two nodes of {{ $labels.job }} computed different data from the same writes.
          action: Run coffer alarm list. If it shows diverged, writes fail. If a voting node is down, start it, because its vote decides. Otherwise keep all data directories, compare the nodes' digests with coffer cluster status, and replace the node whose digest differs. Then run coffer alarm disarm diverged NODE.
      - alert: CofferRolledBack
        expr: max by (job) (coffer_alarm{type="rolled_back"}) > 0
        labels:
          severity: page
        annotations:
          summary: A node of {{ $labels.job }} has lost writes that it had confirmed, for example because its disk was reset to an older snapshot. The node loses its vote.
          action: To see which node it is and how to replace it, run coffer alarm list. After replacing the node, run coffer alarm disarm rolled_back NODE. See docs/operate/high-availability.md.
      - alert: CofferClockSkew
        expr: max by (job) (coffer_alarm{type="clock_skew"}) > 0
        labels:
          severity: page
        annotations:
          summary: The clock of a node of {{ $labels.job }} differs by half a second or more from the clocks of most voting nodes. That node reports that it is not ready.
          action: To see which node it is, run coffer alarm list. Correct the clock of that node, and check its time synchronization (NTP).
      - alert: CofferActsAlone
        expr: max by (job) (coffer_alarm{type="acts_alone"}) > 0
        labels:
          severity: page
        annotations:
          summary: An operator of {{ $labels.job }} has announced that they will approve their own request without a second operator, or the cluster was recovered or restored under dual control.
          action: Ask the operator at once whether this was intended, because they can act alone one hour after the alarm. To see the pending requests, run coffer approval list. See docs/operate/dual-control.md.
      - alert: CofferOverdrawn
        expr: max by (job) (coffer_alarm{type="overdrawn"}) > 0
        labels:
          severity: page
        annotations:
          summary: An account of a VaultsPay app on {{ $labels.job }} is overdrawn beyond its credit limit. Payments continue.
          action: To see which app it is, run coffer alarm list. Ask the app's owner to pay money into its accounts that have a negative balance. Then run coffer alarm disarm overdrawn APP.
      - alert: CofferNoRate
        expr: max by (job) (coffer_alarm{type="no_rate"}) > 0
        labels:
          severity: page
        annotations:
          summary: A currency is in use on {{ $labels.job }}, but has no exchange rate, so its amounts are not checked correctly against limits.
          action: Run coffer alarm list, and add a rate for the currency to the setting that the alarm names.
      - alert: CofferWrongKeyDepth
        expr: max by (job) (coffer_alarm{type="wrong_key_depth"}) > 0
        labels:
          severity: page
        annotations:
          summary: The extended public key from which VirtuOZ on {{ $labels.job }} derives deposit addresses is not an account-level key. Your wallet may not find the coins at those addresses.
          action: Run coffer alarm list. Export the account-level extended public key from your wallet, and save it in the setting that the alarm names. See docs/payment-apis/virtuoz-custody.md.
      - alert: CofferExportsPaused
        expr: max by (job) (coffer_alarm{type="exports_paused"}) > 0
        labels:
          severity: page
        annotations:
          summary: Payout exports of {{ $labels.job }} are paused after a restore or a recovery, so no payouts are sent to the bank.
          action: Ask the bank which payout files it has received since the backup, and pass all of them to coffer payment resume. See docs/operate/disaster-recovery.md#6-catch-up-with-the-bank.
      - alert: CofferSafeguarding
        expr: max by (job) (coffer_alarm{type="safeguarding"}) > 0
        labels:
          severity: page
        annotations:
          summary: A bank account of {{ $labels.job }} holds less money than is owed to customers, its balance differs from the books, or money is owed in a currency that no bank statement or blockchain covers. Payments continue.
          action: Run coffer alarm list. To see the amounts, run coffer books safeguarding. Look for an unmatched debit, a bank charge that the company's own money does not cover, a missing statement, or a statement line that was dismissed without a posting.
      - alert: CofferPayoutUnclear
        expr: max by (job, type) (coffer_alarm{type=~"payout_in_doubt|payout_paid_twice|payout_accepted_late|ach_return_unclear|payout_overdue|payout_restored"}) > 0
        labels:
          severity: page
        annotations:
          summary: A payout of {{ $labels.job }} may be paid twice or not at all (alarm {{ $labels.type }}). Payments continue.
          action: To see the payout and the next step, run coffer alarm list. Ask the bank whether it has paid the payout. See docs/back-office/payouts.md.
      - alert: CofferRecallWaits
        expr: max by (job) (coffer_alarm{type="recall_waits"}) > 0
        labels:
          severity: page
        annotations:
          summary: The bank has recalled (taken back) an incoming payment of {{ $labels.job }}, and the recall is not booked yet. Other payments continue.
          action: Run coffer alarm list. Open the unmatched line that the alarm names under Reconciliation in the console. See docs/back-office/unmatched-lines.md.
      - alert: CofferStatementOverdue
        expr: max by (job) (coffer_alarm{type="statement_overdue"}) > 0
        labels:
          severity: page
        annotations:
          summary: Statement lines were imported into {{ $labels.job }}, and the closing balance from the bank that confirms them is overdue. Payments continue.
          action: To see which bank account it is, run coffer alarm list. Get a current statement with a closing balance from the bank, and import it.
      - alert: CofferBankLink
        expr: max by (job, type) (coffer_alarm{type=~"bank_link|bank_silent|bank_file"}) > 0
        labels:
          severity: page
        annotations:
          summary: A bank connection of {{ $labels.job }} does not work, a confirmation or a statement from the bank is overdue, or a fetched file is not imported (alarm {{ $labels.type }}).
          action: To see the ledger, run coffer alarm list. To see the cause, run coffer payment link status --ledger NAME. See docs/back-office/bank-connection.md.
      - alert: CofferScreeningStale
        expr: max by (job, type) (coffer_alarm{type=~"list_stale|screening_behind"}) > 0
        labels:
          severity: page
        annotations:
          summary: A sanctions list of {{ $labels.job }} may be out of date, or screening is behind (alarm {{ $labels.type }}).
          action: To see the cause and the next step, run coffer alarm list. To see the lists and the progress, run coffer screening status. See docs/compliance/screening.md.
      - alert: CofferScreeningWaiting
        expr: max by (job) (coffer_alarm{type="screening_waiting"}) > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: For 15 minutes, a screening case of {{ $labels.job }} has needed a decision, or the report of a case has not been filed with the authority.
          action: Ask a screening officer to decide the open cases, and to file the outstanding reports. Route this alert to the screening officers. See docs/compliance/cases.md.
      - alert: CofferSettingsDisagree
        expr: max by (job) (coffer_alarm{type="settings_disagree"}) > 0
        for: 15m
        labels:
          severity: page
        annotations:
          summary: The configurations of two nodes of {{ $labels.job }} give different values to the same setting, so its value depends on which node started last. Payments continue.
          action: To see the setting, run coffer alarm list. Give it the same value in the configuration of all nodes, and restart each node that you have changed.
      - alert: CofferLineWithdrawn
        expr: max by (job) (coffer_alarm{type="line_withdrawn"}) > 0
        labels:
          severity: page
        annotations:
          summary: The bank has withdrawn a statement entry that {{ $labels.job }} had already imported as booked. Payments continue.
          action: Run coffer alarm list, and ask the bank whether the entry is really cancelled. Then book or dismiss the unmatched line that the alarm names. See docs/back-office/unmatched-lines.md.
      - alert: CofferPayoutsLeftOut
        expr: max by (job) (coffer_alarm{type="payouts_left_out"}) > 0
        labels:
          severity: page
        annotations:
          summary: Approved payouts of {{ $labels.job }} were left out of the payout file, because the bank would refuse them or their accounts lack the money. Their amounts stay on hold.
          action: To see the ledger, run coffer alarm list. To see the payouts and the causes, run coffer payment left-out --ledger NAME. Fix each cause and export again, or fail a payout and release its money with coffer payment fail --ledger NAME ID.
      - alert: CofferRiskModelDeclines
        expr: max by (job) (coffer_alarm{type="risk_model_declines"}) > 0
        labels:
          severity: page
        annotations:
          summary: A risk model of {{ $labels.job }} is declining card charges at more than three times the rate that it had in training.
          action: To see the model's figures, run coffer risk status. Unless there really is a wave of fraud, go back to the fixed rules with coffer risk remove --currency CODE, and train a new model on a different period.
      - alert: CofferArchiveUnreadable
        expr: max by (job) (coffer_alarm{type="archive_unreadable"}) > 0 or max by (job) (coffer_archive_unreadable_files) > 0
        labels:
          severity: page
        annotations:
          summary: A node of {{ $labels.job }} cannot read a file of the archive, which holds the history of closed periods. Requests for that history fail. Payments continue.
          action: On each node, list the missing or damaged files with coffer archive list. Mount the archive's disk, or copy the files back from another copy of the archive. See docs/operate/retention.md#archive-old-history.
      - alert: CofferOffsiteBehind
        expr: max by (job) (coffer_alarm{type="offsite_behind"}) > 0 or max by (job) (min_over_time(coffer_offsite_lag_seconds[5m])) > 2
        labels:
          severity: page
        annotations:
          summary: New writes of {{ $labels.job }} have not been copied to the offsite store. They would be lost if this site were destroyed.
          action: Run coffer alarm list, and fix the cause that the alarm names, such as an offsite store that is unreachable or full. See docs/operate/backups.md#the-offsite-store.
      - alert: CofferOffsiteDamaged
        expr: max by (job) (coffer_alarm{type="offsite_damaged"}) > 0
        labels:
          severity: page
        annotations:
          summary: A file in the offsite store of {{ $labels.job }} is missing or damaged, so some points in time may not be restorable.
          action: Run coffer alarm list, and find out who or what changes the offsite store. Check what can still be restored with coffer backup verify URL, where URL is the address of the offsite store. Then disarm the alarm. See docs/operate/backups.md#the-offsite-store.
      - alert: CofferOffsiteUnproven
        expr: time() - max by (job) (coffer_offsite_proven_timestamp_seconds) > 26 * 3600
        for: 1h
        labels:
          severity: page
        annotations:
          summary: No automatic test restore from the offsite store of {{ $labels.job }} has succeeded for more than a day.
          action: Look for the cause in the leader's log. For the test restore, the leader needs free disk space of twice the size of state.db. See docs/operate/backups.md#the-offsite-store.
      - alert: CofferSuperseded
        expr: max by (job) (coffer_alarm{type="superseded"}) > 0
        labels:
          severity: page
        annotations:
          summary: The cluster {{ $labels.job }} has been replaced, by a site failover or by the recovery of another node. It refuses all writes for good.
          action: Point all clients to the site or node that has taken over, and stop the nodes of this cluster. See docs/operate/backups.md#the-offsite-store.
      - alert: CofferHistoryLost
        expr: max by (job) (coffer_alarm{type="history_lost"}) > 0
        labels:
          severity: page
        annotations:
          summary: Nodes of {{ $labels.job }} were rolled back to an older copy of their files. Writes fail until you recover the missing writes or give them up.
          action: To see the steps, run coffer alarm list. On a stopped node, coffer recover keeps the missing writes with --use-newest, or gives them up with --accept-loss. See docs/operate/disaster-recovery.md#virtual-machines-were-rolled-back.
      - alert: CofferBackupOld
        expr: time() - max by (job) (max_over_time(coffer_backup_last_success_timestamp_seconds[26h])) > 26 * 3600
        for: 10m
        labels:
          severity: page
        annotations:
          summary: No node of {{ $labels.job }} has made a backup for 26 hours.
          action: Make a backup now with coffer backup create FILE, and check it with coffer backup verify FILE. For scheduled backups, check that a node has --backup-dir set, and that the cluster has a leader.
      - alert: CofferBackupFailing
        expr: coffer_backup_failing > 0
        labels:
          severity: page
        annotations:
          summary: The scheduled backup of node {{ $labels.instance }} has failed.
          action: Look for the cause in the node's log. Free some disk space or fix the backup directory, and the node retries within an hour. If the backup failed its verification, stop the node and run coffer verify.
      - alert: CofferConservationError
        expr: max by (job) (coffer_conservation_error) > 0
        labels:
          severity: page
        annotations:
          summary: The total debits and the total credits in the books of {{ $labels.job }} are not equal.
          action: Stop your applications from sending payments, and keep all data directories. Run coffer verify on a copy of each node's data directory.
      - alert: CofferChainBroken
        expr: max by (job) (coffer_chain_broken) > 0
        labels:
          severity: page
        annotations:
          summary: A check has found that the hash chain of {{ $labels.job }} is broken, so recorded entries may be damaged or altered.
          action: Keep all data directories. Run coffer verify on a copy of each node's data directory, and replace the node whose data is damaged.
      - alert: CofferReconciliationFails
        expr: max by (job) (coffer_reconciliation_faults) > 0
        labels:
          severity: page
        annotations:
          summary: AEVION's books on {{ $labels.job }} do not reconcile, or a wallet has a negative balance. Payments continue.
          action: To see which check fails, call GET /api/qpaynet/admin/reconcile.
      - alert: CofferWebhooksRefused
        expr: max by (job, tenant) (delta(coffer_webhooks_refused[15m])) > 0
        labels:
          severity: page
        annotations:
          summary: A webhook receiver of {{ $labels.tenant }} on {{ $labels.job }} is missing new webhooks, because its queue is full with 10,000 undelivered ones.
          action: Look in the leader's log for the reason why deliveries fail. Ask the owner of the receiving application to fix it, and to fetch the missed data from the API.
      - alert: CofferHistoryUnsigned
        expr: min by (job) (coffer_checkpoint_lag_seconds) > 60 or min by (job) (coffer_checkpoint_can_sign) == 0
        for: 5m
        labels:
          severity: page
        annotations:
          summary: New entries in the hash chain of {{ $labels.job }} get no signed checkpoint, or one of its nodes cannot sign checkpoints.
          action: If the cluster was restored, run coffer audit begin-origin. Otherwise give every node the current signing keys. See docs/operate/keys.md#signing-keys-and-checkpoints.
      - alert: CofferWitnessBehind
        expr: min by (job, witness) (coffer_witness_lag_seconds{via="http"}) > 3600
        for: 5m
        labels:
          severity: page
        annotations:
          summary: Witness {{ $labels.witness }} is more than an hour behind in cosigning the checkpoints of {{ $labels.job }}. Payments continue.
          action: Check in the leader's log whether the witness is unreachable or refuses to cosign. Then see coffer witness --help, which says what each refusal means.
      - alert: CofferStripeRefused
        expr: max by (job, use) (coffer_stripe_refused) > 0
        labels:
          severity: page
        annotations:
          summary: Stripe refuses the API key of {{ $labels.job }} for {{ $labels.use }}, or the key is in test mode. Top-ups fail, or refunds and reconciliation are delayed.
          action: Look for the cause in the nodes' logs. Give every node a live key with the permissions listed in docs/payment-apis/aevion.md#top-ups-by-card-with-stripe, and restart the nodes.
      - alert: CofferStripeUnreconciled
        expr: time() - max by (job) (coffer_stripe_reconciled_timestamp_seconds > 0) > 6 * 3600
        labels:
          severity: page
        annotations:
          summary: The cluster {{ $labels.job }} has not fetched the balance transactions from Stripe for 6 hours, so missed Stripe events go unnoticed.
          action: Look in the leader's log for failures of the background task stripe, and fix the cause. The task then continues by itself where it stopped.
      - alert: CofferCertificateEnds
        expr: min by (job, instance, role) (coffer_cert_expiry_seconds) < 7 * 86400
        labels:
          severity: page
        annotations:
          summary: A certificate of node {{ $labels.instance }} ({{ $labels.role }}) expires within 7 days. Other nodes or clients will then refuse to connect to this node.
          action: For the certificate of the cluster port, go to that node and run coffer cert renew --config FILE, where FILE is its configuration file. For the public API, replace the files of --tls-cert and --tls-key. The node loads a new certificate without a restart.
      - alert: CofferExpiring
        expr: max by (job) (coffer_alarm{type="expiring"}) > 0
        labels:
          severity: page
        annotations:
          summary: A certificate, an OpenPGP key or the token for the key service of {{ $labels.job }} expires soon, or has expired.
          action: Run coffer alarm list. Renew or replace the certificate, key or token that the alarm names. See docs/operate/keys.md#renew-the-certificates.
      - alert: CofferRestartBlocked
        expr: max by (job) (coffer_alarm{type="restart_blocked"}) > 0
        labels:
          severity: page
        annotations:
          summary: The key service no longer decrypts the secrets of a node of {{ $labels.job }}. The node still runs, but would fail to start again.
          action: Do not restart that node. To see the node and the cause, run coffer alarm list. Restore a file that cannot be read, repair the key service, or replace the node's token for it. See docs/operate/keys.md.
      - alert: CofferNotSigning
        expr: max by (job) (coffer_alarm{type="not_signing"}) > 0
        labels:
          severity: page
        annotations:
          summary: A node of {{ $labels.job }} cannot sign checkpoints of the hash chain. While this node is the leader, payments get no signed receipts.
          action: Run coffer alarm list, and fix the problem with the signing key that the alarm names. See docs/operate/keys.md#signing-keys-and-checkpoints.
      - alert: CofferRepaired
        expr: max by (job) (coffer_alarm{type="repaired"}) > 0
        labels:
          severity: page
        annotations:
          summary: Within the last day, a node of {{ $labels.job }} found that its files were damaged, and repaired them.
          action: To see which node it is, run coffer alarm list. Check the disk and the memory of that node for hardware faults.
      - alert: CofferUnrecovered
        expr: max by (job) (coffer_alarm{type="unrecovered"}) > 0
        labels:
          severity: page
        annotations:
          summary: The offsite store of {{ $labels.job }} has writes that coffer recover did not replay, so they are missing from the books.
          action: Run coffer alarm list. Make a test restore of the offsite store up to the last entry that the alarm names, and compare its books with the live ones. See docs/operate/troubleshooting.md.
      - alert: CofferWebhookLost
        expr: max by (job) (coffer_alarm{type="webhook_lost"}) > 0
        labels:
          severity: page
        annotations:
          summary: A webhook of {{ $labels.job }} was never delivered, because all its retries failed or the receiver's queue was full.
          action: Run coffer alarm list. Ask the owner of the receiving application to fix it, and to fetch the missed data from the API. Then disarm the alarm.
      - alert: CofferWebhookFailing
        expr: max by (job) (coffer_alarm{type="webhook_failing"}) > 0
        labels:
          severity: page
        annotations:
          summary: Events of a ledger on {{ $labels.job }} could not be delivered to its webhook for half an hour. No event is lost, and Coffer keeps retrying.
          action: To see which webhook it is, run coffer alarm list. Ask the developers of the receiving application to fix it.
      - alert: CofferWebhookStopped
        expr: max by (job) (coffer_alarm{type="webhook_stopped"}) > 0
        labels:
          severity: page
        annotations:
          summary: A webhook of {{ $labels.job }} has stopped, because the key or the person that it belongs to has lost access. Its events wait.
          action: To see which webhook it is, run coffer alarm list. Hand it to another key, or remove it. See docs/build/events.md.
      - alert: CofferVoterMissing
        expr: max by (job) (coffer_alarm{type="voter_missing"}) > 0
        for: 5m
        labels:
          severity: page
        annotations:
          summary: A node that was planned for {{ $labels.job }} is not a voting node yet, so the cluster tolerates fewer failures than planned.
          action: To see which nodes have joined, run coffer cluster status. Start all planned nodes. See docs/operate/deploy.md.
      - alert: CofferChainUnreadable
        expr: max by (job) (coffer_alarm{type="chain_unreadable"}) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: The blockchain of a MyPayVerse customer on {{ $labels.job }} has not been read for ten minutes, so its deposits are not booked.
          action: To see the customer, run coffer alarm list. Check the RPC node at its rpcUrl. See docs/payment-apis/mypayverse.md.
      - alert: CofferHotWalletStopped
        expr: max by (job, code) (coffer_hotwallet_problems{code=~"KEYS_MISSING|FOREIGN_TRANSACTION|CHAIN_CHANGED|RESTORED|HISTORY_MISSING|BROADCAST_REFUSED"}) > 0
        for: 1m
        labels:
          severity: page
        annotations:
          summary: A MyPayVerse hot wallet on {{ $labels.job }} has stopped making payouts because of the problem {{ $labels.code }}.
          action: Find the affected customer in the leader's log. Look up the problem in docs/payment-apis/mypayverse.md.
