package offline

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"coffer/node/datadir"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/node/keystore"
	"coffer/snapshot/audit"
	"coffer/store/visible"
)

// VerifyFlags are those of `coffer verify`.
type VerifyFlags struct {
	DataDir  string
	SaltFile string
	Archive  Archive
	Policy   *audit.Policy
	Only     []string
	JSON     bool
	Verbose  bool      // list all that is not covered, with its tables
	Out      io.Writer // the report
	Progress *os.File  // a bar, if it is a terminal
}

// VerifyCommand verifies a stopped node's files, prints the report and returns
// the exit code.
func VerifyCommand(ctx context.Context, f VerifyFlags, lookup func(string) (string, bool)) (int, error) {
	for _, name := range f.Only {
		if !slices.Contains(CheckNames(), name) {
			return VerifyUsage, fmt.Errorf("--only %s is not a known check; choose from %s", name, strings.Join(CheckNames(), ", "))
		}
	}
	salt, err := StoredSalt(f.DataDir, f.SaltFile, lookup)
	if err != nil {
		return VerifyUsage, err
	}
	bar := display.NewProgressBar(f.Progress)
	report, err := Verify(ctx, Verification{DataDir: f.DataDir, Salt: salt, Archive: f.Archive, Policy: f.Policy, Only: f.Only, Progress: bar.Show})
	bar.Clear()
	if err != nil {
		return VerifyUsage, err
	}
	report.ExitCode = report.Code()
	report.OK = report.ExitCode == VerifyOK
	if f.JSON {
		encoder := json.NewEncoder(visible.JSON(f.Out))
		encoder.SetIndent("", "  ")
		err = encoder.Encode(report)
	} else {
		err = report.print(f.Out, f.Verbose)
	}
	if err != nil {
		return VerifyUsage, err
	}
	return report.Code(), nil
}

// QuickChecks are those that read every file but recompute no history: pages,
// rows, log and invariants.
func QuickChecks() []string { return []string{"pages", "rows", "log", "invariants"} }

// StoredSalt is the salt of a file, of the environment, or the one that
// development has made in a data directory; empty for none.
func StoredSalt(dir, file string, lookup func(string) (string, bool)) (keystore.Secret, error) {
	if file != "" {
		text, err := os.ReadFile(file)
		if err != nil {
			return "", exit.Usage{Err: fmt.Errorf("--salt-file: %w", err)}
		}
		return unwrapFile("--salt-file", text)
	}
	if salt, err := keystore.ReadSalt(lookup); err != nil || salt != "" {
		return salt, err
	}
	return keystore.StoredSecret(filepath.Join(dir, datadir.SecretsDir, keystore.SaltFile))
}

// adviceOnFailure is printed above the checks, because scripts read the last line. Its verb takes the data directory.
const adviceOnFailure = "A check below did not pass: unless the cause is a wrong HMAC key or policy, keep a copy of this directory, " +
	"test the machine's disk and memory, and run coffer repair --data-dir %s --config FILE; " +
	"if the check still fails, replace the node or restore a backup (see docs/operate/troubleshooting.md#a-disk-is-bad).\n"

// print writes one line per check, and what is wrong below it.
func (r *VerifyReport) print(out io.Writer, verbose bool) error {
	var text strings.Builder
	visible.Fprintf(&text, "%s: ledger %s, node %s\n", r.DataDir, display.OrDash(r.LedgerID), display.OrDash(r.NodeID))
	visible.Fprintf(&text, "state of log index %d: %d entries, head %s, root %s\n", r.Index, r.Entries, display.OrDash(r.HeadHash), display.OrDash(r.RootHash))
	for _, line := range GapLines(r.NotCovered, verbose) {
		visible.Fprintln(&text, line)
	}
	if code := r.Code(); code != VerifyOK && code != VerifyPolicy {
		visible.Fprintf(&text, adviceOnFailure, r.DataDir)
	}
	for _, c := range r.Checks {
		line := visible.Sprintf("%-11s %-7s %12d rows %9.2f s  %s", c.Name, audit.Verdict(c.OK, c.Skipped), c.Rows, c.Seconds, c.Note)
		visible.Fprintln(&text, strings.TrimRight(line, " "))
		for _, problem := range c.Problems {
			visible.Fprintf(&text, "            %s\n", problem)
		}
	}
	_, err := visible.WriteLines(out, text.String())
	return err
}
