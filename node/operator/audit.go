package operator

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"coffer/http/admin"
	"coffer/node/display"
	"coffer/node/exit"
)

// Audit returns what is on the record after a number, 0 for the beginning: as
// much as the node gives at once.
func (o *Operator) Audit(ctx context.Context, after uint64) (a admin.Audit, err error) {
	return a, o.Call(ctx, http.MethodGet, "/admin/v1/audit?limit=1000&after="+strconv.FormatUint(after, 10), nil, &a)
}

// ShowAudit prints what operators have asked, after the record of a number, and
// refuses a record that does not follow the one before.
func ShowAudit(ctx context.Context, dataDir string, after uint64, out io.Writer) error {
	o := NewOperator(dataDir)
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "NUMBER\tENTRY\tTIME\tACTOR\tCOMMAND\tINPUT\tREFUSED\tREASON")
	previous := ""
	if after == 0 {
		previous = strings.Repeat("0", 64)
	}
	for {
		page, err := o.Audit(ctx, after)
		if err != nil {
			return err
		}
		for _, r := range page.Records {
			if r.Number != after+1 || previous != "" && r.Previous != previous {
				return exit.Refused("record %d does not follow the one before: the audit was changed", r.Number)
			}
			after, previous = r.Number, r.Hash
			fmt.Fprintf(table, "%d\t%d\t%s\t%s\t%s\t%s\t%s\t%s\n", r.Number, r.Index, time.UnixMicro(int64(r.Time)).UTC().Format(time.RFC3339),
				actorLabel(r), r.Command, r.Input, display.OrDash(r.Refused), display.OrDash(r.Reason))
		}
		if after == page.Length && previous != "" && page.Last != previous {
			return exit.Refused("the last record is not the one that was written last: the audit was changed")
		}
		if len(page.Records) == 0 {
			return table.Flush()
		}
	}
}

func actorLabel(r admin.AuditRecord) string {
	label := r.Actor
	if r.User != "" {
		label += " (" + r.User + ")"
	}
	if r.Node != "" && r.Node != r.Actor {
		label += " at " + r.Node
	}
	if r.Second != "" {
		label += " and " + r.Second
	}
	return label
}
