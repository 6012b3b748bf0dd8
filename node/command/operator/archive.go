package operator

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/archiver"
	"coffer/node/display"
	"coffer/store/visible"
)

// ArchiveFiles returns the archive as the node sees it.
func (o *Operator) ArchiveFiles(ctx context.Context) (a admin.Archive, err error) {
	return a, o.Call(ctx, http.MethodGet, "/admin/v1/archive", nil, &a)
}

// Archive moves all that is sealed and closed to the archive, and prints each file. If a second
// operator has yet to approve that, it finishes what was permitted before, and then returns the refusal.
func (o *Operator) Archive(ctx context.Context, keep bool, out io.Writer, terminal *os.File) error {
	before, err := o.ArchiveFiles(ctx)
	if err != nil {
		return err
	}
	refused := o.Call(ctx, http.MethodPost, "/admin/v1/archive/permit", admin.ArchivePermit{Entries: int64(before.Border)}, new(admin.ArchivePermit))
	if refused != nil && !strings.Contains(refused.Error(), fsm.ErrSecondOperator.Code) {
		return refused
	}
	steps, left, err := o.runArchive(ctx, keep, out, terminal)
	if err != nil || refused != nil {
		return errors.Join(err, refused)
	}
	after, err := o.ArchiveFiles(ctx)
	if err != nil {
		return err
	}
	for _, f := range after.Files {
		if f.Problem != "" {
			return fmt.Errorf("archiving is complete, but the archive file %s is not in place on this node: %s. To see all files, run coffer archive list", f.Name, f.Problem)
		}
	}
	verdict := "The archive is up to date in " + before.Dir + ". Every node needs its files."
	switch {
	case left > 0:
		verdict = "Some history is not archived yet, because it needs archive files that were written just now, which you cannot have copied yet. " +
			"To finish it, run coffer archive --keep, copy the files, and run coffer archive."
	case steps == 0 && !slices.ContainsFunc(after.Files, waits):
		verdict = "Nothing was archived: history moves in units of 256 rows, once they are all in closed periods and covered by a seal (an entry that records all balances)."
	case keep:
		verdict = "The archive files are written, and no row has left state.db. Copy the files from " + before.Dir + ", and then run coffer archive without --keep."
	}
	_, err = visible.WriteLines(out, visible.Sprintf("%s\n%s\n", verdict, before.Why)+describeOpen(before.Open))
	return err
}

func waits(f admin.ArchiveFile) bool { return !f.Released }

// openShown is the most open ledgers that are printed.
const openShown = 50

// describeOpen gives a line to each ledger that holds the archive back. It is empty if there is none.
func describeOpen(open []admin.OpenLedger) string {
	if len(open) == 0 {
		return ""
	}
	lines := []string{fmt.Sprintf("Ledgers whose open periods keep history from being archived: %d. To close them, run: coffer books close --all --through DATE", len(open))}
	for _, l := range open[:min(len(open), openShown)] {
		lines = append(lines, visible.Sprintf("  %s: entry %d, dated %s, is in an open period", l.Name, l.Entry, l.Date))
	}
	if len(open) > openShown {
		lines = append(lines, fmt.Sprintf("  and %d more; to see all, run coffer archive list --json", len(open)-openShown))
	}
	return strings.Join(lines, "\n") + "\n"
}

// runArchive counts the steps that have changed something, and those that tell what was left.
func (o *Operator) runArchive(ctx context.Context, keep bool, out io.Writer, terminal *os.File) (steps, left int, err error) {
	response, err := o.stream(ctx, http.MethodPost, "/admin/v1/archive/run?keep="+strconv.FormatBool(keep), nil)
	if err != nil {
		return 0, 0, err
	}
	defer func() { err = errors.Join(err, response.Body.Close()) }()
	bar, lines := display.NewProgressBar(terminal), json.NewDecoder(response.Body)
	defer func() { bar.Clear() }()
	for {
		var s admin.ArchiveStep
		if err := lines.Decode(&s); err != nil {
			return steps, left, fmt.Errorf("archiving was interrupted, and nothing is lost; run the command again: %w", err)
		}
		switch s.What {
		case admin.ArchiveDone:
			return steps, left, nil
		case admin.ArchiveFailed:
			return steps, left, errors.New("archiving has stopped, and nothing is lost: " + s.Error)
		case archiver.Working:
			bar.Show("archive", s.Rows, 0)
			continue
		}
		bar.Clear()
		bar = display.NewProgressBar(terminal)
		if s.What == archiver.Left || s.What == archiver.Outdated {
			left++
		} else if s.What != archiver.Unknown {
			steps++
		}
		if _, err := visible.Fprintln(out, describeStep(s)); err != nil {
			return steps, left, err
		}
	}
}

func describeStep(s admin.ArchiveStep) string {
	switch s.What {
	case archiver.Superseded:
		return fmt.Sprintf("%-10s %s: a newer file replaces it; delete it once all backups made until now have expired", s.What, s.File)
	case archiver.Left:
		return fmt.Sprintf("%-10s %s: %d rows stay in state.db", s.What, s.File, s.Rows)
	case archiver.Outdated:
		return fmt.Sprintf("%-10s %s: it still holds data that was erased since; to write its replacement, run coffer archive --keep", s.What, s.File)
	case archiver.Unknown:
		return fmt.Sprintf("%-10s %s: left alone, because it is not part of this cluster's archive, and it may hold erased data. It comes from another cluster, or from an archiving run that was killed, undone by a restore or outdated by an erasure", s.What, s.File)
	}
	return fmt.Sprintf("%-10s %s: %d rows, %d bytes", s.What, s.File, s.Rows, s.Bytes)
}

// PrintArchive lists the files, and returns an error if one is missing or damaged.
func PrintArchive(out io.Writer, a admin.Archive) error {
	unreadable := 0
	table := visible.NewTable(out)
	table.Row("FILE", "ROWS", "BYTES", "STATUS")
	for _, f := range a.Files {
		status := "archived"
		switch {
		case f.Problem != "":
			status, unreadable = "PROBLEM: "+f.Problem, unreadable+1
		case f.Erased:
			status = "holds erased data: run coffer archive, with --keep first if you copy the files"
		case !f.Released:
			status = "its rows are still in state.db"
		}
		table.Printf("%s\t%d\t%d\t%s\n", f.Name, f.Rows, f.Bytes, status)
	}
	if err := table.Flush(); err != nil {
		return err
	}
	border := visible.Sprintf("%d entries are sealed and in closed periods. %s\n", a.Border, a.Why)
	if _, err := visible.WriteLines(out, border+describeOpen(a.Open)); err != nil || unreadable == 0 {
		return err
	}
	return fmt.Errorf("%d of %d archive files are not in place on this node, or are damaged: copy them from another node or from your copy of the archive", unreadable, len(a.Files))
}
