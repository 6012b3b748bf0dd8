package operator

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"time"

	"coffer/http/admin"
	"coffer/http/service/auditlog"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store"
	"coffer/store/visible"
)

// The formats of ListAudit.
const (
	AuditRecords   = "records" // the columns of the hash chain, and then the sentence
	AuditSentences = "sentences"
	AuditCSV       = "csv"
)

// AuditListing says what ListAudit prints. The filters are those of admin.AuditFilter.
type AuditListing struct {
	After  uint64 // leaves out the records up to this number, and acts that have no record
	Format string // AuditRecords when empty
	// Remarks is told what the format leaves out. It may be nil.
	Remarks io.Writer

	Source, Person, Act, Words, From, To string
}

func (l *AuditListing) query() url.Values {
	query := url.Values{}
	for name, value := range map[string]string{"source": l.Source, "person": l.Person, "act": l.Act, "words": l.Words, "from": l.From, "to": l.To} {
		if value != "" {
			query.Set(name, value)
		}
	}
	return query
}

// ListAudit prints the audit log, oldest first. Whatever the filter, it checks the hashes of all
// records after l.After, and prints nothing if one does not follow the one before.
func ListAudit(ctx context.Context, dataDir string, l AuditListing, out io.Writer) error {
	o := NewOperator(dataDir)
	asRecords := l.Format != AuditSentences && l.Format != AuditCSV
	filtered := len(l.query()) > 0
	var lines []auditlog.Row
	var incomplete bool
	if filtered || !asRecords {
		var err error
		lines, incomplete, err = o.auditLines(ctx, &l)
		if err != nil {
			return err
		}
	}
	fits := map[uint64]bool{}
	for _, line := range lines {
		fits[line.Number] = true
	}
	var records []admin.AuditRecord
	olderActs, err := o.walkAudit(ctx, l.After, func(r admin.AuditRecord) {
		if asRecords && (!filtered || fits[r.Number]) {
			records = append(records, r)
		}
	})
	switch {
	case err != nil:
		return err
	case asRecords:
		return errors.Join(printAuditRecords(out, records), l.remarkOn(olderActs))
	case l.Format == AuditCSV:
		err = printAuditCSV(out, lines)
	default:
		err = printAuditSentences(out, lines)
	}
	if err == nil && incomplete {
		return exit.Refused("older actions of staff are missing: they are in the archive, which the node cannot read. To check its files, run coffer archive list")
	}
	return err
}

// remarkOn says where the acts without a record are, if there may be some that the listing asks for.
func (l *AuditListing) remarkOn(olderActs bool) error {
	wanted := l.After == 0 && l.Source != auditlog.Operators
	if !olderActs || !wanted || l.Remarks == nil {
		return nil
	}
	_, err := visible.Fprintln(l.Remarks, "note: actions of staff from before the upgrade was finalized are shown only with --format sentences or csv")
	return err
}

// auditLines returns all lines that fit, oldest first.
func (o *Operator) auditLines(ctx context.Context, l *AuditListing) (lines []auditlog.Row, incomplete bool, err error) {
	query := l.query()
	query.Set("limit", "1000")
	for more := true; more; {
		var part admin.AuditLines
		if err := o.Call(ctx, http.MethodGet, "/admin/v1/audit/lines?"+query.Encode(), nil, &part); err != nil {
			return nil, false, err
		}
		more = part.Next != ""
		for _, line := range part.Lines {
			switch {
			case l.After == 0 || line.Number > l.After:
				lines = append(lines, line)
			case line.Number != 0:
				more = false
			}
		}
		incomplete = incomplete || part.Incomplete && l.After == 0
		query.Set("below", part.Next)
	}
	slices.Reverse(lines)
	return lines, incomplete, nil
}

// printAuditRecords aligns only the columns before the input, so that a long record widens no other line.
func printAuditRecords(out io.Writer, records []admin.AuditRecord) error {
	table := visible.NewTable(out)
	table.Row("NUMBER", "ENTRY", "TIME", "ACTOR", "COMMAND", "INPUT  REFUSED  REASON  WHAT")
	for _, r := range records {
		table.Printf("%d\t%d\t%s\t%s\t%s\t%s  %s  %s  %s\n", r.Number, r.Index, auditTime(store.Time(r.Time)), actorLabel(r), r.Command,
			string(r.Input), display.OrDash(r.Refused), display.OrDash(r.Reason), display.OrDash(r.Sentence))
	}
	return table.Flush()
}

func printAuditSentences(out io.Writer, rows []auditlog.Row) error {
	table := visible.NewTable(out)
	table.Row("NUMBER", "TIME", "WHAT")
	for _, r := range rows {
		number := "-"
		if r.Number != 0 {
			number = fmt.Sprint(r.Number)
		}
		table.Row(number, auditTime(store.Time(r.Time)), r.Sentence)
	}
	return table.Flush()
}

func printAuditCSV(out io.Writer, rows []auditlog.Row) error {
	cells := [][]string{auditlog.Columns()}
	for _, r := range rows {
		cells = append(cells, r.Cells(time.UTC))
	}
	return display.Document(out, AuditCSV, func(to io.Writer) error { return csv.NewWriter(to).WriteAll(cells) })
}

func auditTime(at store.Time) string { return at.Std().Format(time.RFC3339) }
