package operator

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"coffer/fsm"
	"coffer/http/admin"
	"coffer/node/display"
	"coffer/node/exit"
	"coffer/store/visible"
)

// NewToken makes a join token. One that works only after an approval comes with a refusal that says so.
func (o *Operator) NewToken(ctx context.Context, node string, lifetime time.Duration) (string, error) {
	var made admin.TokenMade
	wanted := admin.TokenWanted{Node: node, Seconds: int64(lifetime / time.Second)}
	err := o.Call(ctx, http.MethodPost, "/admin/v1/tokens", wanted, &made)
	if made.Approval != "" {
		err = exit.Refused("The token works once another operator has run coffer approval approve %s (%s)", made.Approval, fsm.ErrSecondOperator.Code)
	}
	return made.Token, err
}

// OpenTokens returns the join tokens that no node has used.
func (o *Operator) OpenTokens(ctx context.Context) (open admin.OpenTokens, err error) {
	err = o.Call(ctx, http.MethodGet, "/admin/v1/tokens", nil, &open)
	return open, err
}

// ShowTokens prints them.
func (o *Operator) ShowTokens(ctx context.Context, out io.Writer) error {
	open, err := o.OpenTokens(ctx)
	if err != nil {
		return err
	}
	table := visible.NewTable(out)
	table.Row("ID", "NODE", "EXPIRES", "CREATED BY")
	for _, t := range open.Tokens {
		expires := "never"
		if !t.Expires.IsZero() {
			expires = t.Expires.Store().String()
		}
		table.Printf("%s\t%s\t%s\t%s\n", t.ID, display.OrDash(t.Node), expires, t.By)
	}
	return table.Flush()
}

// ReadyToAdd returns the node's id and all members, that node first. It refuses a cluster that can plan no members.
func (o *Operator) ReadyToAdd(ctx context.Context) (self string, members []admin.Member, err error) {
	var status admin.Status
	err = o.Call(ctx, http.MethodGet, "/admin/v1/status", nil, &status)
	switch {
	case err != nil:
		return "", nil, err
	case status.Rehearsal:
		return "", nil, exit.Refused("this node is a test restore (--rehearsal), so no nodes can be added to it")
	case status.Leader == "":
		return "", nil, fmt.Errorf("%w: this node knows no leader. To see why, run coffer status", exit.ErrUnreachable)
	case status.MachineVersion < fsm.OldestServed:
		return "", nil, exit.Refused("this command works only after the upgrade is finalized with coffer cluster finalize-upgrade")
	}
	all, err := o.Members(ctx)
	at := slices.IndexFunc(all.Members, func(m admin.Member) bool { return m.ID == status.NodeID })
	if at < 0 {
		return "", nil, cmp.Or(err, exit.Refused("this node is not a member of the cluster: run this command on a node that is"))
	}
	return status.NodeID, slices.Concat(all.Members[at:], all.Members[:at]), nil
}
