// Package banklink is the leader's work on the links to banks: it sends batches at their cut-offs,
// fetches and imports the bank's files, and keeps a copy of each. Package link has the state.
//
// Each link has its own goroutines to send, fetch and watch. So neither another tenant's bank nor a
// long import delays a cut-off or an alarm. They remember nothing that matters: any of them may die
// between two steps, or go on after another node has become the leader.
//
// The directory of a tenant below COFFER_LINK_DIR holds:
//
//	sent/       each batch, from before its first upload
//	inbox/      each file as the bank gave it, from before it is judged until it is imported or dismissed
//	fetched/    each file that was trusted or accepted, from before its import
//	held/       each file that waits for a person, under its hash
//	dismissed/  the files of inbox/ that a person has dismissed
//	claims/     which cluster has made the batch of a MsgId
//	tmp/        files that are being written
//
// Every file but the claims is encrypted under the data key in use, as package bankcopy writes it. Hashes, also those in the
// names of files, are of the content. A Renewer on each node encrypts anew what is plain or under a retired key.
//
// # Uploads
//
// The cluster records the status sending before the first byte is sent. A broken upload is repeated only after the link has
// itself removed the partial file. If that file is gone or may not be removed, the batch counts as sent, and bank_silent
// rises at once. If the bank takes a complete upload before the link has renamed it, the batch is simply sent. A direct
// upload is repeated only if the file could not be created. If it breaks off later, the batch counts as sent, and unless the
// whole file is in the folder, the link removes the partial file and raises bank_silent.
//
// A resend uploads nothing while the first copy still lies in the folder. The link never sends a batch that an operator has
// exported. An export of a batch that is only made checks and screens its payouts again, as an upload does. Instant payouts
// leave within seconds, but an earlier batch that waits for screening can delay them by half a minute.
//
// # Fetched files
//
//   - A file whose content was imported before is just removed from the bank's folder, signed or not.
//   - A file that the bank was still writing is replaced by the complete one, if that has the same name and begins with
//     the same bytes.
//   - Dismissing a file also removes it from the bank's folder. If the bank sends it again with the signature that
//     --trust signature asks for, it is imported unless it has another fault.
//   - Trust in the channel does not cover inbox/. If the leader changes during an import and the bank no longer has the
//     file, the copy in inbox/ is held.
//   - If the leader's inbox/ lacks a file because the nodes do not share the directory, the alarm stays, and a person must
//     import the file by hand.
//   - While inbox/ holds maxInbox files, the link downloads nothing.
//
// # Cut-offs, stops and restores
//
// At a cut-off, the link makes as many batches as the approved payouts need. A payout that is stopped before the first upload
// of its batch is taken out of the batch, and is approved again. Every restore or recovery stops the link. While sent/
// holds a batch that the ledger does not know, the link stops, and both its start and an export are refused with unknown_batch.
package banklink
