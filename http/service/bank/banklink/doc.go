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
package banklink
