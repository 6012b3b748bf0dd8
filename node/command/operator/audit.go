package operator

import (
	"context"
	"io"
	"net/http"
	"strconv"
	"strings"

	"coffer/http/admin"
	"coffer/node/exit"
)

// Audit returns what is on the record after a number, 0 for the beginning: as
// much as the node gives at once.
func (o *Operator) Audit(ctx context.Context, after uint64) (a admin.Audit, err error) {
	return a, o.Call(ctx, http.MethodGet, "/admin/v1/audit?limit=1000&after="+strconv.FormatUint(after, 10), nil, &a)
}

// ShowAudit prints the records after that of a number, and refuses a record that does not follow the one before.
func ShowAudit(ctx context.Context, dataDir string, after uint64, out io.Writer) error {
	return ListAudit(ctx, dataDir, AuditListing{After: after}, out)
}

// walkAudit visits the records after that of a number, as long as each follows the one before.
// It returns admin.Audit.OlderActs.
func (o *Operator) walkAudit(ctx context.Context, after uint64, visit func(admin.AuditRecord)) (olderActs bool, err error) {
	previous := ""
	if after == 0 {
		previous = strings.Repeat("0", 64)
	}
	for {
		page, err := o.Audit(ctx, after)
		if err != nil {
			return false, err
		}
		for _, r := range page.Records {
			if r.Number != after+1 || previous != "" && r.Previous != previous {
				return false, exit.Refused("audit record %d does not follow the one before: the audit log was altered or damaged. Compare it with the audit log on another node or in a backup", r.Number)
			}
			after, previous = r.Number, r.Hash
			visit(r)
		}
		if after == page.Length && previous != "" && page.Last != previous {
			return false, exit.Refused("the last audit record is not the one that was written last: the audit log was altered or damaged. Compare it with the audit log on another node or in a backup")
		}
		if len(page.Records) == 0 {
			return page.OlderActs, nil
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
