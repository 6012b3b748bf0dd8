package operator

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"net/url"
	"os"

	"coffer/http/admin"
	"coffer/node/display"
	"coffer/store/visible"
)

// Approvals returns what waits for a second operator.
func (o *Operator) Approvals(ctx context.Context) (a admin.Approvals, err error) {
	return a, o.Call(ctx, http.MethodGet, "/admin/v1/approvals", nil, &a)
}

// DecideApproval approves or rejects what another operator has asked for, or prepares to
// do it alone.
func (o *Operator) DecideApproval(ctx context.Context, verb, id string) (a admin.Approval, err error) {
	return a, o.Call(ctx, http.MethodPost, "/admin/v1/approvals/"+verb, map[string]string{"id": id}, &a)
}

// ShowApprovals prints what waits for a second operator. Scripts read one row for each request, so the cards go to standard error.
func ShowApprovals(ctx context.Context, dataDir string, out io.Writer) error {
	all, err := NewOperator(dataDir).Approvals(ctx)
	if err != nil {
		return err
	}
	table := visible.NewTable(out)
	table.Row("ID", "ASKED BY", "UNTIL", "ACT", "REASON")
	for _, a := range all.Approvals {
		table.Printf("%s\t%s\t%s\t%s\t%s\n", a.ID, a.AskedBy, a.ExpiresAt.Store(), a.Act, display.OrDash(a.Reason))
	}
	if err := table.Flush(); err != nil {
		return err
	}
	for _, a := range all.Approvals {
		visible.Fprintf(os.Stderr, "\nThe request to %s:\n", a.Act)
		printCard(os.Stderr, &a)
	}
	return nil
}

// ShowApproval prints one request with all its effects.
func ShowApproval(ctx context.Context, dataDir, id string, out io.Writer) error {
	var a admin.Approval
	if err := NewOperator(dataDir).Call(ctx, http.MethodGet, "/admin/v1/approvals/"+url.PathEscape(id), nil, &a); err != nil {
		return err
	}
	visible.Fprintf(out, "%s: %s, asked by %s\n", cmp.Or(string(a.Ending), string(a.Status)), a.Act, a.AskedBy)
	printCard(out, &a)
	return nil
}

func printCard(out io.Writer, a *admin.Approval) {
	for _, line := range a.Effects {
		visible.Fprintf(out, "  %s\n", line)
	}
	for _, line := range a.Changed {
		visible.Fprintf(out, "  CHANGED since the request: %s\n", line)
	}
	if len(a.Changed) > 0 {
		visible.Fprintf(out, "  This request is out of date, so do not approve it. Reject it, or if it is still right, run coffer approval renew %s.\n", a.ID)
	}
}
