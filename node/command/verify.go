package command

import (
	"context"
	"fmt"
	"os"

	"coffer/node"
	"coffer/node/datadir"
	"coffer/node/offline"
	"coffer/snapshot/audit"
	"coffer/store/visible"
)

type verifyCommand struct {
	Node        verifyNodeCommand        `cmd:"" default:"withargs" help:"Fully verify the files of a stopped node, by recomputing its hash chain and all balances. This is the default, so coffer verify --data-dir DIR does the same."`
	Snapshot    verifySnapshotCommand    `cmd:"" help:"Check an exported snapshot: signatures, Merkle tree, hash chain, the content of entries, and balances."`
	Receipt     verifyReceiptCommand     `cmd:"" help:"Check that an entry is in the signed hash chain."`
	Balance     verifyBalanceCommand     `cmd:"" help:"Check that a closing balance is in the signed hash chain."`
	Screening   verifyScreeningCommand   `cmd:"" help:"Check under which versions of which sanctions lists a payment was cleared."`
	Consistency verifyConsistencyCommand `cmd:"" help:"Check that a later checkpoint continues the history of an earlier one, so that nothing was rewritten."`
}

// Help lists the exit codes.
func (verifyCommand) Help() string {
	return `The exit code says what failed:

  - 0: nothing. The files are verified.
  - 1: the usage is wrong, or a file cannot be read. The last line is NOT JUDGED.
  - 2: a signature is wrong, required witnesses are missing, or the policy or pin is malformed.
  - 3: the entries are not the ones that were signed (the Merkle tree differs).
  - 4: the hash chain is broken, or the content of an entry is not what was recorded.
  - 5: postings, balances, closings or erasures break a rule.
  - 6: the history does not continue the pin or the earlier checkpoint: it was rolled back or rewritten.
  - 7: a file is damaged or altered. If the last line is NOT JUDGED, the file is of another kind, and needs another verify command.

With --json, the report names the first bad entry, and lists under notCovered what was not checked. A skipped check has both ok and skipped set to true.
For coffer verify node, the exit code is the verdict. In a report, the ledger is the installation as a whole, and outbox.* stands for all tables whose names begin so.`
}

// signedBy lets a command that verifies a state also check who has signed it.
type signedBy struct {
	Policy *string `placeholder:"FILE" help:"File with the trusted keys, as coffer audit policy prints it. With it, the entries must also match a checkpoint that those keys and witnesses have signed."`
}

// policy is nil without the flag.
func (s signedBy) policy() (*audit.Policy, error) {
	if s.Policy == nil {
		return nil, nil
	}
	policy, report := audit.ReadPolicy(*s.Policy)
	if policy == nil {
		return nil, coded{report.ExitCode, fmt.Errorf("--policy: %s", report.Finding)}
	}
	return policy, nil
}

type verifyNodeCommand struct {
	archived
	signedBy
	detailed
	DataDir  string   `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of the stopped node."`
	SaltFile string   `name:"salt-file" placeholder:"FILE" help:"File with the HMAC key of the hash chain. Default: COFFER_HMAC_KEY, or else the key that coffer dev created."`
	Only     []string `placeholder:"CHECK" help:"Checks to run: pages and rows (of state.db), log (raft.db), chain (hash chain), tree (Merkle tree), balances, invariants (consistency rules). Default all."`
	JSON     bool     `name:"json" help:"Print the report as JSON."`

	quick bool // it is coffer check, which needs no archive
}

func (v *verifyNodeCommand) Run(ctx context.Context, from *sources) error {
	policy, err := v.policy()
	if err != nil {
		return err
	}
	node.CollectLess()
	code, err := offline.VerifyCommand(ctx, offline.VerifyFlags{
		DataDir: v.DataDir, SaltFile: v.SaltFile, Archive: offline.Archive{Dir: datadir.ArchiveDirOf(v.DataDir, v.ArchiveDir, from.isFlag("--archive-dir")), Optional: v.quick}, Policy: policy,
		Only: v.Only, JSON: v.JSON, Verbose: v.Verbose, Out: os.Stdout, Progress: os.Stderr,
	}, os.LookupEnv)
	if err != nil || code != 0 {
		return coded{code, err}
	}
	return nil
}

type checkCommand struct {
	DataDir string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of the stopped node."`
	JSON    bool   `name:"json" help:"Print the report as JSON."`
}

func (c *checkCommand) Run(ctx context.Context, from *sources) error {
	v := verifyNodeCommand{DataDir: c.DataDir, Only: offline.QuickChecks(), JSON: c.JSON, quick: true}
	return v.Run(ctx, from)
}

type compactCommand struct {
	DataDir string `name:"data-dir" env:"COFFER_DATA_DIR" default:"./coffer-data" placeholder:"DIR" help:"Data directory of the stopped node."`
}

func (c *compactCommand) Run(ctx context.Context) error {
	before, after, err := offline.Compact(ctx, c.DataDir, os.Stderr)
	if err == nil {
		visible.Printf("state.db had %d bytes and has %d\n", before, after)
	}
	return err
}
