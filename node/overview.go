package node

import (
	"context"
	"time"

	"coffer/http/admin"
	"coffer/http/api"
	"coffer/store"
)

// storeLookTimeout keeps coffer status quick while the offsite store hangs.
const storeLookTimeout = 5 * time.Second

// overview returns the information for coffer status that is local to this node, and so cannot be read from the state.
func (n *Node) overview(ctx context.Context) admin.NodeOverview {
	_, unusable := n.keys.PublicAuditKeys()
	o := admin.NodeOverview{
		HasTLS: n.config.TLSCert != "" || n.config.Plain, HasMail: n.config.Mail != nil, HasSSO: n.config.SSO != nil,
		HasChainKey: n.config.Secrets.Chain != "",
		HasMetrics:  n.config.MetricsAddr != "", HasSigningKeys: unusable == nil,
		Scrubs:     scrubsOf(n.db.Scrubbed(), n.logScrubbed.Load()),
		IsSalvaged: n.dir.Identity.IsSalvaged(),
	}
	if n.config.Backups.Dir != "" {
		schedule := n.jobs.get().Schedule
		o.Backups = &admin.Backups{Dir: n.config.Backups.Dir, Proven: api.Time(schedule.Newest), Failing: schedule.Failed}
	}
	looking, cancel := context.WithTimeout(ctx, storeLookTimeout)
	defer cancel()
	status, err := n.site.Look(looking)
	if status.Location != "" {
		o.Offsite = &admin.Offsite{Location: status.Location, LagSeconds: status.Lag.Seconds(), Proven: api.Time(offsiteView(status).Proven)}
	}
	if err != nil {
		o.Offsite.Problem = err.Error()
	}
	watcher := n.credentials.Load()
	if watcher == nil {
		return o
	}
	next, found := watcher.NextToExpire(ctx)
	if found {
		o.Expiry = &admin.Expiry{Name: next.Name, Tenant: next.Tenant, At: api.Time(store.TimeOf(next.Expires))}
	}
	return o
}
