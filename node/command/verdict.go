package command

import (
	"io"
	"os"

	"coffer/node/display"
	"coffer/node/offline"
	"coffer/store/visible"
)

// detailed has the flag of a command that verifies a state.
type detailed struct {
	Verbose bool `help:"List everything that the verification does not cover, with its tables. For a backup, also print the JSON report on a terminal."`
}

// printVerdict prints a summary of the report on a backup that has passed verification. The verdict, such as
// "verified", follows the file's name.
func (d detailed) printVerdict(out io.Writer, verdict string, r *offline.BackupReport) {
	d.printCoverage(out, r)
	keyed := "checked"
	if !r.Keyed {
		keyed = "not checked; give --salt-file or COFFER_HMAC_KEY for that"
	}
	_, _ = visible.Fprintf(out, "%s: %s\n  cluster name: %s\n  state of:     %s, log index %d\n  entries:      %d\n  keyed hashes: %s\n  file SHA-256: %s\n",
		r.File, verdict, r.LedgerID, r.Time.UTC().Format("2006-01-02 15:04:05 UTC"), r.Index, r.Entries, keyed, r.FileSHA256)
	if r.Rehearsal {
		_, _ = visible.Fprintln(out, "  rehearsal:    yes, this data belongs to a test restore and never becomes a live node")
	}
	if r.DataKey != "" {
		_, _ = visible.Fprintf(out, "  data key:     %s\n", r.DataKey)
	}
	if r.ArchiveCopies > 0 {
		_, _ = visible.Fprintf(out, "  archive:      %d of its %d files were read from their copies in the backup directory\n", r.ArchiveCopies, len(r.Archives))
	} else if len(r.Archives) > 0 {
		_, _ = visible.Fprintf(out, "  archive:      %d files belong to it but are not in the backup; a node reads them from its --archive-dir\n", len(r.Archives))
	}
}

// printCoverage prints who has signed the verified state, and what the verification did not cover. Callers print it
// above their summary.
func (d detailed) printCoverage(out io.Writer, r *offline.BackupReport) {
	if r.Signed != "" {
		_, _ = visible.Fprintln(out, "checkpoint: "+r.Signed)
	}
	for _, line := range offline.GapLines(r.NotCovered, d.Verbose) {
		_, _ = visible.Fprintln(out, line)
	}
}

// printReport prints a report as JSON, for scripts. A terminal gets it only with --verbose, because it would push the
// summary off the screen.
func (d detailed) printReport(out *os.File, report any) error {
	if display.Width(out) > 0 && !d.Verbose {
		return nil
	}
	return display.PrintJSON(out, report)
}
