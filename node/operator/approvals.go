package operator

import (
	"context"
	"io"
	"net/http"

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

// ShowApprovals prints what waits for a second operator.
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
	return table.Flush()
}
