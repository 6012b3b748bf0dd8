// Package audit writes and verifies what an auditor takes home: snapshot directories,
// receipts and proofs of consistency. Verifying needs files and a policy, no node and no secret.
//
// A snapshot holds manifest, checkpoint, tile/, openings/, balances.jsonl, seal-key and the statedFiles.
// The tree authenticates tiles and openings, the signed manifest everything else.
package audit

const (
	manifestFile   = "manifest"
	checkpointFile = "checkpoint"
	balancesFile   = "balances.jsonl"
	accountsFile   = "accounts.jsonl"
	calendarFile   = "calendar.jsonl"
	closingsFile   = "closings.jsonl"
	sealKeyFile    = "seal-key"
	stateFile      = "state.db" // optional

	// snapshotKeySuffix follows the ledger id in the name of the key that signs manifests.
	snapshotKeySuffix = "/snapshot"
)
