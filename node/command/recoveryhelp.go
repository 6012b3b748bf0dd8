package command

// This file holds the longer help of the commands for backups, recovery, repair, erasure and the archive.

// Help says what a backup costs the node, and how to compare two backups.
func (backupCreateCommand) Help() string {
	return `The command prints the file's SHA-256, as sha256sum does. In production the file is encrypted under the current data key, or to the node's
COFFER_BACKUP_RECIPIENT if that is set. The audit log records how. The rows in the file are compressed, but the tool zstd cannot read it.
With --unencrypted, the same program writes the same bytes for the same state on every node.

While the backup runs, state.db grows by what is written meanwhile. A node makes one backup at a time. If a scheduled backup is running,
this command waits for up to 10 seconds, and then fails with backup_busy.

To find out whether two backups hold the same state, even if different releases wrote them, compare index and digest from coffer backup inspect.
Each backup adds a line to the audit log, so two backups in a row always differ.`
}

// Help says how to find the newest backup.
func (backupInspectCommand) Help() string {
	return `The command checks only the file's header. It also lists the archive files that belong to the backup.
Without the key of an encrypted file, it says only which key is needed.

Of several backups of one cluster, the one with the highest index has the most writes, whichever node made it.
The name of a scheduled backup ends with its time in UTC. Copy the file that you choose to a safe place, because a restored node adds newer ones.`
}

// Help says which key the command needs, and what it does not notice.
func (backupStatusCommand) Help() string {
	return `The command needs COFFER_DATA_KEY, but no HMAC key. It reads only a few objects, so it may miss one that was overwritten.
coffer backup verify checks the store in full.`
}

// Help says what a verification leaves on the disk, and lists its exit codes.
func (backupVerifyCommand) Help() string {
	return `An encrypted file opens with any key in COFFER_DATA_KEY, or with --key-file. If history was archived, the command checks the copies in
the folder archive-copies beside the file or in COFFER_BACKUP_DIR. It reads a file that has no copy from --archive-dir.

The command builds the whole database in a folder named coffer-verify-..., which is not encrypted, and removes it at the end.
If the command is killed, the next verification in that directory removes the folder.

With a URL, the command restores the newest base backup and the archive, replays the log to its end, and checks the result.
It needs COFFER_DATA_KEY and COFFER_HMAC_KEY for that.

The first check that fails decides the exit code:

  0  everything holds
  1  a file cannot be read, or no key is given for it
  2  a flag is wrong, the backup or its key file does not exist,
     or no checkpoint meets --policy
  3  the Merkle tree is wrong, or the file or the offsite store needs
     another key
  4  the hash chain is broken, the HMAC key of a file is wrong,
     or the offsite store or the key service cannot be reached
  5  the balances are wrong
  7  a file, an object, a row, an index or an invariant is damaged`
}

// Help says what to do when a restore fails, and how to restore without a recovery folder.
func (backupRestoreCommand) Help() string {
	return `Give --rehearsal for a test, or --take-over to go live as docs/operate/disaster-recovery.md describes. The restored node gets a new name.
The node begins a new cluster, unless you give --same-cluster. The data directory must be empty at first, and needs room for a whole state.db,
however small the backup is. If root runs the command, the new files go to the directory's owner.
In the JSON report, sha256 leaves out the file's last frame, so it differs from the checksum of the whole file.

If the command is interrupted or exits with 4, run it again. A restore from an offsite store resumes where it was, but loads
a partly loaded base backup again. While it prints "waiting",
the store is failing, and the command goes on as soon as you remove the cause. If it says that the directory is not empty, go on if an earlier
run has printed its report, and otherwise move the directory aside.

Exit code 3 means that a key, the free space or the directory's owner is wrong, and not that the backup is.
A site failover checks all of these before it locks the old site out, but only warns if there is no room for a base backup.
If two sites fail over, the later one wins. After a warning that the node will not start without another data key, add that key to
COFFER_DATA_KEY, and go on.

Exit code 7 names a missing or damaged object of the offsite store. Put it back from a copy, or from its oldest version in the bucket.
Otherwise give --until with the entry that the message names, which loses all later entries. After a warning that somebody has deleted an
object, replace the store's access key. If a backup file is damaged, use the one before it; damage at byte 0 may mean that the file is no backup at all.

Without a recovery folder, write the configuration again, with the old COFFER_HMAC_KEY and COFFER_DATA_KEY. A lost AUTH_JWT_SECRET can be replaced,
after which everybody signs in again. If the signing keys are lost, remove COFFER_LOG_KEY_FILE and COFFER_SNAPSHOT_KEY_FILE, run coffer audit make-keys,
and give auditors and witnesses the new output of coffer audit policy. The command ends with a list of the remaining steps.

With the recovery folder, the command adds this machine's name and addresses to the API's certificate. Add any other name with
coffer cert renew --host NAME. If you use a node's configuration bundle at a new address instead, see --new-authority of that command.

A restore from a file decrypts the copies of the archive, from the folder archive-copies beside the file or in COFFER_BACKUP_DIR, into
--archive-dir. Without that flag it puts them into the data directory, where the node finds them.
If the archive is missing, the command checks only the entries that are not archived, and compares the balances with the seals among them.
From an offsite store it verifies the base backup, but not the writes that it replays. The report names the rest as not covered.

A test node signs with keys of its own, writes no payout file, has no peers, and writes nothing to a bank connection's directory. A backup of it cannot go live either, so restore the
original backup for that. A test restore fetches the archive only into an --archive-dir that is empty, or that only test restores have filled.
It may read the directory of another cluster, and warns if that lacks a file.`
}

// Help says what an offsite store in S3 needs.
func (backupInitCommand) Help() string {
	return `A directory must exist and support hard links. An S3 server must honour If-None-Match, which this command tests,
and may use plain HTTP only on loopback.

For S3, set AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and, for a session, AWS_SESSION_TOKEN. Coffer reads no ~/.aws and asks no metadata service.
For credentials that expire, let an agent write them into files, and name those files in the same variables with the suffix _FILE.
Coffer reads the files again every two seconds and after each denied request, and keeps the last credentials while a file is missing or empty.

The credentials need these S3 actions:

  always:
    ListBucket, GetObject
  for nodes, backup init and backup restore --take-over:
    PutObject, DeleteObject, DeleteObjectVersion
  for nodes:
    ListBucketMultipartUploads, AbortMultipartUpload
  for backup status, verify, follow and restore:
    GetBucketVersioning, ListBucketVersions, GetObjectVersion

An object lock keeps the old version of an object that is deleted or overwritten. With the last three actions, the commands find a deleted object
behind its delete marker, read it and warn. Without those actions, they warn that deleted objects may go unnoticed. For an overwritten object,
copy its oldest version over it, by the version id. A plain DELETE does not help. The leader deletes an expired object once its lock allows that.

Amazon charges for each request. A leader makes about 120 GET requests and 2 listings a minute, and up to 120 PUT requests a minute while it is busy.
With --offsite-wait it makes one PUT request in each round trip, such as 3,000 a minute at 20 ms.`
}

// Help says how a standby becomes a live node, and when it stops.
func (backupFollowCommand) Help() string {
	return `To fail over, stop this command, and run coffer backup restore URL --take-over with the same data directory.

Once the standby has opened the offsite store, it waits out every outage of the store, and it renews the token of a key service.
It exits with 3 when the log needs an HMAC key or a data key that it lacks. Start it again with that key.
With --archive-dir it also fetches the archive, and moves a file that an erasure has replaced into the folder superseded.`
}

// Help says how much a damaged copy may lack.
func (backupSalvageCommand) Help() string {
	return `The copy lacks the entries since state.db was last written, and the command names them if it can read the log. It then runs the checks
that need neither the HMAC key nor the archive, and lists the places that it could not read. The copy is encrypted like any backup of the node,
so give --config with the node's configuration.

If the copy fails its checks, it is marked as damaged and the exit code is 7. Rows are compressed together, so one bad bit can cost
32 entries of the hash chain, or 1,024 rows of a table. Nothing can be salvaged if the few pages that describe the state are lost.

coffer backup verify fails a damaged copy, no repair uses it, and it can be restored only with --rehearsal. On that test node, a lost row reads
as absent, fails the request or stops the node. The node makes no backups, and lets nobody in if its users or keys are lost.`
}

// Help says whom a recovery asks, and what it compares.
func (recoverCommand) Help() string {
	return `Follow docs/operate/disaster-recovery.md. If the command is interrupted, run it again.

The command first asks the other nodes for up to 5 seconds, and the offsite store for up to 30. It says whom it could not ask.
To replay the offsite store or compare with it, it needs room for a second state.db.

Unless you give --ignore-peers, the command refuses if a majority of the voters is left, or if a leader writes to the store during the second
for which the command watches it. It also refuses if a node that responds has newer data, was recovered already, or has removed this node.
Unless you give --ignore-store, it refuses if a site failover or another recovery has claimed the store, if the store shows that this node
was removed, or if the store has later writes that cannot be replayed.

Choose among survivors by lastTerm and then lastIndex of --inspect, and not by applied. Old nodes that return raise the alarm superseded within
about a second of reaching the store, or the survivor at its old address. The survivor proves its identity with its certificate and the HMAC key.

After --i-have-lost-quorum, the report names the log entries that may never have been acknowledged (unprovenFrom to unprovenTo), and what they
added to the hash chain (ledgerFrom to ledgerTo, or 0 for nothing). A node that had only just become a voter may lack secrets/ca.key.
Give it a new certificate authority with coffer cert authority new, trust and use --keep-key.

After a rollback, the report lists under losses the transactions, payouts and bank files that only one history has; --dry-run lists up to
10,000 transactions and as many payouts. Other writes, such as holds, accounts, keys and passwords, are not compared.
Without --accept-loss, the command exits with 3 if writes would be lost, or if it cannot ask a node or the store.
If the offsite store's history replaces the node's, the old state stays as state.db.abandoned until you delete it.`
}

// Help says which backups a repair can use.
func (repairCommand) Help() string {
	return `The backup must be of this cluster and not of a clone, and no older than the oldest entry of the node's log.
The backup that the node was restored from also serves, until the log is first truncated. A single node that cannot repair itself at its start
exits with 3, and leaves its state and its log as they are. So does any node that would need a third repair within a day.

A repair builds the new state beside the old one. It needs free space of twice the size of the copy, on top of four times --disk-reserve,
and otherwise exits with 75 and says how many bytes it needs. It also exits with 75 if a compressed copy unpacks to more and reaches that reserve.`
}

// Help says how a check differs from a verification.
func (checkCommand) Help() string {
	return `Unlike coffer verify, this command does not replay the history, and never reads the archive. That saves little time.
The exit codes are those of coffer verify, except that a wrong flag exits with 2. If the command finds damage, run coffer repair before you start the node.`
}

// Help says when compacting is worthwhile.
func (compactCommand) Help() string {
	return `A node reuses free pages, so compacting is worthwhile mainly after you have archived several years, or to remove erased content from the file.
The command also drops the older copies of rows, which a large ledger keeps until it merges them. It needs as much free space as state.db uses.
In a cluster, stop and compact one node at a time.`
}

// Help says what a resumption records, and what is refused before it.
func (paymentResumeCommand) Help() string {
	return `Run this for each ledger with a bank account before you export. Leave out files that you never sent.
You can repeat the command with further files until the next export. See step 6 of docs/operate/disaster-recovery.md.

If the ledger has several bank accounts, give the files of all of them. No bank account exports until all are resumed, because a payout that one
bank has had could otherwise be sent to another. If the restore has lost a bank account, first add it again under its old name. A CSV file that you have
exported by hand does not say which bank account has sent it. In that case, run the command once for each bank account, with --bank-account.

While exports are paused, no payout can be cancelled, and coffer payment fail is refused. Your application must not use an old reference for
a new payout during that time. It orders a lost payout again under its old reference, which gives the payout its old id. If the amount or the payee's
account differs from the XML file that was sent, that order gets reference_conflict. To find the payee of an unknown payout, search the file for its 32 digits.

After a restore, batch numbers jump ahead, so that no MsgId repeats. coffer payment export --batch cannot write a batch that this command
has recorded from a file. A copy in a bank connection's folder sent/ may never have reached the bank, and the alarm bank_silent then names its batch.

If the bank has debited the sum of a batch with lost payouts, that statement line stays unmatched. In a payment API, staff choose Match in the console,
and enter the lost payouts as further amounts.

A lost payout may have paid out unclaimed money, so the console pays out none until exports are resumed. If a file has a lost payout, the console
also holds that money until a statement closes after the day of the resumption, or else for seven days. After that it only warns.
Choosing "Paid by debit" takes two people, and offers the 50 largest unmatched debits that the money covers. If such a payout comes back,
its line stays unmatched until staff match it.`
}

// Help says which references are refused.
func (paymentReferenceCommand) Help() string {
	return `Payers go on using a reference that the restore has lost. Re-add it before you import the statements again, or else staff must book its lines by hand.
The account keeps the references that it has, and can have eight. A reference that another account has is refused.
A ledger's application can do the same with POST /ledger/v1/accounts/NAME/bank-reference.`
}

// Help says what a seal records, and what it costs.
func (sealCommand) Help() string {
	return `The entry's meta holds root, the Merkle root of all balances as they were after the first size entries. Its private member owners
commits to the owners of those balances, and its member tables to tables such as that of the holds. Others commit to the audit log so far.

The node reads all of these once, while payments go on. Every verification recomputes every seal, so each seal adds a pass over the balances to it.`
}

// Help lists the entries that cannot be erased.
func (eraseCommand) Help() string {
	return `The command erases all that it names, or nothing. For a transaction, a hold or an account of the ledger API it removes only the description and the metadata.
Name a transaction by the id in its field entry. Holds and accounts need no seal. A payout keeps its metadata with its hold, so give the id of that hold.
A request that is repeated with its Idempotency-Key still has no second effect, and its response has no erased text but what the request itself has sent.

These entries are always refused, with opening_needed: seals, erasures, epochs, rotations of the HMAC key, closings of periods, changes of the time zone,
and the opening of a ledger's account. In the payment APIs, so are a refund and the payment that it refunded, entries on a partner's settlement
statement, and movements of VirtuOZ.
A payout in progress, and money that has not yet reached a wallet, are refused until they are settled.

For its reports, Coffer keeps an erased payment's transaction id, accounts and amounts outside the hash chain. An auditor's export does not include them.
The payment's lines in account statements lose their memo and reference. A record outside the chain, such as a payout, keeps its amounts
and texts, and so does the response to a repeated request that shows such a record. An archived entry can be erased only while its file is readable.

What a user wrote becomes unreadable when that user's key is destroyed, even in these entries. See docs/operate/retention.md.`
}

// Help says what a rotation changes.
func (rotateSaltCommand) Help() string {
	return `COFFER_HMAC_KEY is a list of the first key and one line for each later key. Keep all lines for good. docs/operate/retention.md has the steps.

The new key hashes the later entries, and hides their parties. The first key stays in use for the hashes of API keys, of requests and of
names that clients chose, because Coffer has to look those up again.`
}

// Help says what the archive's directory must support, and what to do with files that are left over or lost.
func (archiveMoveCommand) Help() string {
	return `Run this on a voter, and run it again if it was killed or needed a second operator. Each cluster needs its own directory, which the node never creates,
because a missing directory may be a disk that is not mounted.
The directory must support chmod, rename and fsync, as NFS does and Mountpoint for Amazon S3 does not. Mount NFS with the option soft, so that
a read fails when the server is gone. If calls on a disk never return, as after umount -l, restart the node.

Rows leave state.db only after the node has read their file back. With an offsite store, the command first uploads its files there,
including older ones, and reads them back too.

After a run with --keep, the next run writes no files, and only removes the rows that those files hold. If it lists rows as left or a file as outdated,
begin again with --keep and copy the new files, because a further run would write files and remove their rows in one go.

An outdated file, a killed run or a restore can leave a file that is reported as unknown. Erasing an entry does not change such a file.
Delete it once you are sure that no other cluster and no backup needs it.

Archiving stops while a file is missing or has the wrong size. If a file is lost while state.db still has its rows, --keep writes it again. If no copy is left at all, put any file of the same size in its place.
Archiving then goes on, but each run exits with 1 and the alarm stays.`
}
