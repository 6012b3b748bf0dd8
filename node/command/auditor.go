package command

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"coffer/node/command/operator"
	"coffer/node/display"
	"coffer/node/offline"
	"coffer/snapshot/audit"
	"coffer/store/visible"
)

type auditExportCommand struct {
	Dir       string `arg:"" help:"Directory to create for the export. The export contains all accounts and amounts."`
	Witnesses int    `placeholder:"N" help:"Wait until this many witnesses (independent servers in COFFER_WITNESSES) have cosigned the export's checkpoint."`
}

func (e *auditExportCommand) Run(ctx context.Context, a *auditCommand) error {
	err := operator.ExportSnapshot(ctx, a.DataDir, e.Dir, e.Witnesses, os.Stderr)
	if err == nil {
		visible.Eprintf("wrote the hash chain, its checkpoint and all balances to %s; an auditor checks these files with coffer verify snapshot\n", e.Dir)
	}
	return err
}

// offlineFlags are the flags of every verification that trusts only a policy.
type offlineFlags struct {
	Policy string `required:"" placeholder:"FILE" help:"File with the trusted keys (C2SP tlog-policy), as coffer audit policy prints it."`
	JSON   bool   `name:"json" help:"Print the report as JSON."`
}

// run prints the report of a verification, and ends with its exit code.
func (o offlineFlags) run(verify func(*audit.Policy) (*audit.Report, error)) error {
	return exitOf(o.print(verify))
}

// print prints the report of a verification, and returns it. The report is nil if the verification could not begin.
func (o offlineFlags) print(verify func(*audit.Policy) (*audit.Report, error)) (report *audit.Report, err error) {
	policy, report := audit.ReadPolicy(o.Policy)
	if policy != nil {
		if report, err = verify(policy); err != nil {
			return nil, err
		}
	}
	if o.JSON {
		return report, display.PrintJSON(os.Stdout, report)
	}
	return report, report.Print(os.Stdout)
}

// exitOf ends a command with the exit code of its report, unless the report could not be made or written.
func exitOf(report *audit.Report, err error) error {
	if err != nil {
		return coded{audit.ExitUsage, err}
	}
	return coded{code: report.ExitCode}
}

type verifySnapshotCommand struct {
	offlineFlags
	Dir        string `arg:"" help:"Directory that coffer audit export wrote."`
	Pin        string `placeholder:"FILE" help:"File that remembers the last verified checkpoint. The snapshot must continue the same history. The command updates the file, or creates it."`
	SaltFile   string `name:"salt-file" placeholder:"FILE" help:"File with the HMAC key of the hash chain. Without the key, keyed hashes are not checked."`
	Checkpoint string `placeholder:"FILE" help:"File with the snapshot's checkpoint and cosignatures that were added later."`
	PDF        string `name:"pdf" placeholder:"FILE" help:"Also write the report to this new file as a PDF, for the audit file."`
}

func (v *verifySnapshotCommand) Run(ctx context.Context) error {
	now := time.Now()
	verify := func(policy *audit.Policy) (*audit.Report, error) {
		snapshot := audit.Snapshot{Dir: os.DirFS(v.Dir), Policy: policy, Pin: v.Pin, Cosigned: v.Checkpoint, Now: now}
		report, err := offline.VerifySnapshot(ctx, snapshot, v.SaltFile, os.Stderr)
		if err == nil && report.Finding != nil {
			report.Finding.Advice = cmp.Or(adviceOnFolder(v.Dir), report.Finding.Advice)
		}
		return report, err
	}
	if v.PDF == "" {
		return v.run(verify)
	}
	if filepath.Clean(v.PDF) == filepath.Clean(v.Pin) {
		return coded{audit.ExitUsage, errors.New("--pdf and --pin name the same file, so nothing was verified; choose another name for the PDF")}
	}
	file, err := createReportFile(v.PDF)
	if err != nil {
		return coded{audit.ExitUsage, err}
	}
	report, err := v.print(verify)
	return exitOf(report, errors.Join(err, file.finish(report, now)))
}

// adviceOnFolder is empty unless the path of a snapshot names a file, or nothing at all.
func adviceOnFolder(path string) string {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, os.ErrNotExist):
		return "There is no folder " + path + ". Give the folder that coffer audit export wrote."
	case err == nil && info.Mode().IsRegular():
		return cmp.Or(audit.AdviceOnPath(path), "This is a file, and a snapshot is a folder. Give the folder that coffer audit export wrote.")
	}
	return ""
}

type verifyReceiptCommand struct {
	offlineFlags
	File string `arg:"" help:"The receipt to check, which is a .tlog-proof file."`
}

func (v *verifyReceiptCommand) Run() error {
	return v.run(func(policy *audit.Policy) (*audit.Report, error) { return audit.VerifyReceipt(policy, v.File), nil })
}

type verifyBalanceCommand struct {
	offlineFlags
	File string `arg:"" help:"File with the proof of a balance, as coffer books proof prints it."`
}

func (v *verifyBalanceCommand) Run() error {
	return v.run(func(policy *audit.Policy) (*audit.Report, error) { return audit.VerifyBalance(policy, v.File), nil })
}

type verifyScreeningCommand struct {
	offlineFlags
	File string `arg:"" help:"File with the proof, as coffer screening proof prints it."`
}

func (v *verifyScreeningCommand) Run() error {
	return v.run(func(policy *audit.Policy) (*audit.Report, error) { return audit.VerifyScreening(policy, v.File), nil })
}

type verifyConsistencyCommand struct {
	offlineFlags
	Old   string `arg:"" help:"File of the earlier checkpoint."`
	New   string `arg:"" help:"File of the later checkpoint."`
	Proof string `arg:"" help:"File with the response of GET /ledger/v1/consistency?old=&new=."`
}

func (v *verifyConsistencyCommand) Run() error {
	return v.run(func(policy *audit.Policy) (*audit.Report, error) {
		return audit.VerifyConsistency(policy, v.Old, v.New, v.Proof), nil
	})
}
